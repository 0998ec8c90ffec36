using System.Security.Cryptography;
using NomadNodes.Model;

namespace NomadNodes.Tests.Model;

public sealed class Sha256Tests
{
    [Fact]
    public void Hash_IsThatOfThePlatform_ForEveryLengthOfSeveralBlocks()
    {
        var random = new Random(1);
        for (var length = 0; length <= 300; length++)
        {
            var (message, hash) = (new byte[length], new byte[Sha256.HashSize]);
            random.NextBytes(message);

            Sha256.Hash(message, hash);

            Assert.Equal(SHA256.HashData(message), hash);
        }
    }
}
