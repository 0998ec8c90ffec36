using System.Buffers;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>
/// Converts compact JSON to the form of Nomad's newer releases for Linux. Nomad: they sort the members of each object, and leave out a few
/// nulls.
/// </summary>
internal sealed class LinuxJson
{
    private static readonly JsonReaderOptions Options = new() { MaxDepth = 2048 };

    // The mark is a member that tells the record from others with the same nulls.
    private static readonly (Type Record, string Mark, string[] Names)[] OmittedNulls =
    [
        (typeof(NodeStub), "Address", ["Attributes", "NodeResources", "ReservedResources"]),
        (typeof(AllocListStub), "JobType", ["AllocatedResources"]),
        (typeof(JobListStub), "JobSummary", ["Meta"]),
        (typeof(CSIInfo), "PluginID", ["ControllerInfo", "NodeInfo"]),
        (typeof(Variable), "Path", ["Lock", "Items"]),
    ];

    // Nomad: these records keep their order: a token, an auth method, autopilot's configuration, a server's health, and a public key.
    // Each begins with a string, unlike a map of records that has the same first key.
    private static readonly byte[][] StartsOfOrderedRecords =
    [
        [.. "{\"ExpirationTTL\":\""u8],
        [.. "{\"MaxTokenTTL\":\""u8],
        [.. "{\"LastContactThreshold\":\""u8],
        [.. "{\"LastContact\":\""u8],
        [.. "{\"use\":\"sig\""u8],
    ];

    private readonly byte[] _input;
    private readonly byte[] _output;
    private readonly Comparison<Member> _byName;

    // The members of all open objects, from the outermost to the innermost.
    private readonly List<Member> _members = [];
    private int _length;

    private LinuxJson(int length)
    {
        (_input, _output) = (ArrayPool<byte>.Shared.Rent(length), ArrayPool<byte>.Shared.Rent(length));
        _byName = (one, other) => NameOf(one).SequenceCompareTo(NameOf(other));
    }

    /// <summary>Gets whether this form leaves out a member of a record if it is null.</summary>
    public static bool OmitsNull(Type record, string member) =>
        Array.Exists(OmittedNulls, rule => rule.Record == record && rule.Names.Contains(member));

    public static ReadOnlyMemory<byte> Of(ReadOnlyMemory<byte> json)
    {
        var converted = new ArrayBufferWriter<byte>(json.Length);
        Write(new SingleBody(json), converted);
        return converted.WrittenMemory;
    }

    /// <summary>Converts one value. A newline after it stays.</summary>
    public static void Write<TBody>(TBody json, IBufferWriter<byte> target)
        where TBody : IBody
    {
        var length = checked((int)json.Length);
        var converter = new LinuxJson(length);
        for (int i = 0, joined = 0; i < json.Count; joined += json[i++].Length)
        {
            json[i].Span.CopyTo(converter._input.AsSpan(joined));
        }

        var reader = new Utf8JsonReader(converter._input.AsSpan(0, length), Options);
        reader.Read();
        converter.CopyValue(ref reader, isFreeForm: false);
        converter.Put(converter._input.AsSpan((int)reader.BytesConsumed..length));
        target.Write(converter._output.AsSpan(0, converter._length));
        ArrayPool<byte>.Shared.Return(converter._input);
        ArrayPool<byte>.Shared.Return(converter._output);
    }

    // Users choose the names and values below these members, so no object there is a record.
    private static bool IsFreeForm(ReadOnlySpan<byte> name) =>
        name.SequenceEqual("Config"u8) || name.SequenceEqual("Policy"u8) || name.SequenceEqual("Meta"u8) || name.SequenceEqual("Dynamic"u8);

    private static bool KeepsOrder(ReadOnlySpan<byte> json)
    {
        foreach (var start in StartsOfOrderedRecords)
        {
            if (json.StartsWith(start))
            {
                return true;
            }
        }

        return false;
    }

    private void CopyValue(ref Utf8JsonReader reader, bool isFreeForm)
    {
        var start = (int)reader.TokenStartIndex;
        if (reader.TokenType is JsonTokenType.StartArray)
        {
            CopyArray(ref reader, isFreeForm);
        }
        else if (reader.TokenType is JsonTokenType.StartObject && (isFreeForm || !KeepsOrder(_input.AsSpan(start))))
        {
            CopyObject(ref reader, isFreeForm);
        }
        else
        {
            reader.Skip();
            Put(_input.AsSpan(start..(int)reader.BytesConsumed));
        }
    }

    private void CopyArray(ref Utf8JsonReader reader, bool isFreeForm)
    {
        Put("["u8);
        for (var isFirst = true; reader.Read() && reader.TokenType is not JsonTokenType.EndArray; isFirst = false)
        {
            Put(isFirst ? [] : ","u8);
            CopyValue(ref reader, isFreeForm);
        }

        Put("]"u8);
    }

    private void CopyObject(ref Utf8JsonReader reader, bool isFreeForm)
    {
        var (start, first) = (_length, _members.Count);
        while (reader.Read() && reader.TokenType is JsonTokenType.PropertyName)
        {
            var (memberStart, nameLength, isValueFreeForm) = (_length, reader.ValueSpan.Length, isFreeForm || IsFreeForm(reader.ValueSpan));
            Put(_input.AsSpan((int)reader.TokenStartIndex..(int)reader.BytesConsumed));
            reader.Read();
            CopyValue(ref reader, isValueFreeForm);
            var isNullOfRecord = !isFreeForm && reader.TokenType is JsonTokenType.Null;
            _members.Add(new Member(memberStart, nameLength, _length, isNullOfRecord));
        }

        var members = CollectionsMarshal.AsSpan(_members)[first..];
        members.Sort(_byName);
        WriteAgain(start, members);
        _members.RemoveRange(first, members.Length);
    }

    // The output is never longer than the input that has been read, so the new text of the object is built in that part of the input.
    private void WriteAgain(int start, ReadOnlySpan<Member> members)
    {
        var length = 0;
        foreach (var member in members)
        {
            if (!member.IsNullOfRecord || !IsOmitted(member, members))
            {
                _output.AsSpan(member.Start..member.End).CopyTo(_input.AsSpan(length));
                length += member.End - member.Start;
                _input[length++] = (byte)',';
            }
        }

        _length = start;
        Put("{"u8);
        Put(_input.AsSpan(0, Math.Max(0, length - 1)));
        Put("}"u8);
    }

    private bool IsOmitted(Member member, ReadOnlySpan<Member> record)
    {
        foreach (var (_, mark, names) in OmittedNulls)
        {
            foreach (var name in names)
            {
                if (Ascii.Equals(NameOf(member), name))
                {
                    return Has(record, mark);
                }
            }
        }

        return false;
    }

    private bool Has(ReadOnlySpan<Member> record, string name)
    {
        foreach (var member in record)
        {
            if (Ascii.Equals(NameOf(member), name))
            {
                return true;
            }
        }

        return false;
    }

    private ReadOnlySpan<byte> NameOf(Member member) => _output.AsSpan(member.Start + 1, member.NameLength);

    private void Put(ReadOnlySpan<byte> text)
    {
        text.CopyTo(_output.AsSpan(_length));
        _length += text.Length;
    }

    /// <summary>The place of a member in the output, from the quote before its name to the end of its value.</summary>
    private readonly record struct Member(int Start, int NameLength, int End, bool IsNullOfRecord);
}
