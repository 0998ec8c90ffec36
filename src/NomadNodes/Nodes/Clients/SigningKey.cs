using System.Security.Cryptography;
using System.Text;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// The key with which the cluster signs tokens. It is generated when it is first used, because that takes some time, and exists as long as
/// the process. Only its ID is part of the state.
/// </summary>
internal sealed class SigningKey(StateStore store, ClusterLifetime lifetime) : IStatefulService
{
    private const int Bits = 2048;

    private Lazy<KeyPair> _key = new(Generate);

    private long CreateTime => Timestamp.FromDateTimeOffset(lifetime.StartedAt).ToUnixNanoseconds();

    /// <summary>Writes the public key as a JSON Web Key Set.</summary>
    public byte[] ToKeySet()
    {
        var key = _key.Value.Parameters;
        return WireBytes.Of((Id: store.Current.Identity.SigningKeyId, Key: key), static (w, set) =>
        {
            w.BeginObject();
            w.Name("keys"u8);
            w.BeginArray();
            w.BeginObject();
            w.Member("use"u8, "sig");
            w.Member("kty"u8, "RSA");
            w.Member("kid"u8, set.Id);
            w.Member("alg"u8, "RS256");
            w.Member("n"u8, ToBase64Url(set.Key.Modulus));
            w.Member("e"u8, ToBase64Url(set.Key.Exponent));
            w.EndObject();
            w.EndArray();
            w.EndObject();
        });
    }

    /// <summary>Writes the list of root keys, which describes the key and does not contain it.</summary>
    /// <param name="index">The index at which the key was generated.</param>
    public byte[] ToList(ulong index) =>
        WireBytes.Of((Id: store.Current.Identity.SigningKeyId, Created: CreateTime, Index: index), static (w, key) =>
        {
            w.BeginArray();
            w.BeginObject();
            w.Member("Algorithm"u8, "aes256-gcm");
            w.Member("CreateIndex"u8, key.Index);
            w.Member("CreateTime"u8, key.Created);
            w.Member("KeyID"u8, key.Id);
            w.Member("ModifyIndex"u8, key.Index);
            w.Member("State"u8, "active");
            w.EndObject();
            w.EndArray();
        });

    /// <summary>Creates a signed JSON Web Token.</summary>
    /// <param name="claims">The claims as a JSON object.</param>
    public string Sign(ReadOnlySpan<byte> claims)
    {
        var header = Encoding.UTF8.GetBytes($$"""{"alg":"RS256","kid":"{{store.Current.Identity.SigningKeyId}}","typ":"JWT"}""");
        var text = $"{ToBase64Url(header)}.{ToBase64Url(claims)}";
        using var rsa = RSA.Create(_key.Value.Parameters);
        return $"{text}.{ToBase64Url(rsa.SignData(Encoding.ASCII.GetBytes(text), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1))}";
    }

    /// <summary>The key outlives a restart, like its ID, so that the tokens that it has signed stay valid.</summary>
    public object? SaveFor(ReplacementKind kind) => kind is ReplacementKind.Restart && _key.IsValueCreated ? _key.Value : null;

    public void OnReplaced(Replacement replacement) => _key = replacement.Saved.Find<KeyPair>() is { } saved ? new(saved) : _key;

    private static KeyPair Generate()
    {
        using var rsa = RSA.Create(Bits);
        return new KeyPair(rsa.ExportParameters(includePrivateParameters: true));
    }

    private static string ToBase64Url(ReadOnlySpan<byte> bytes) => System.Buffers.Text.Base64Url.EncodeToString(bytes);

    private sealed record KeyPair(RSAParameters Parameters);
}
