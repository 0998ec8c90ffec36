using System.Security.Cryptography.X509Certificates;
using NomadNodes.Http;

namespace NomadNodes.Tests.Http;

public sealed class PemCertificateTests
{
    // Load does this only on Windows, where the tests of TLS depend on it.
    [Fact]
    public void ImportKey_KeepsCertificateAndKey()
    {
        using var files = new TestCertificates();
        var loaded = X509Certificate2.CreateFromPemFile(files.LeafFile, files.LeafKeyFile);
        var thumbprint = loaded.Thumbprint;

        using var imported = PemCertificate.ImportKey(loaded);

        Assert.Equal((thumbprint, true), (imported.Thumbprint, imported.HasPrivateKey));
    }

    // Only Windows and macOS can forbid the export.
    [Fact]
    public void ImportedKey_CanBeExportedForTheProbe()
    {
        using var files = new TestCertificates();
        using var server = PemCertificate.ImportKey(X509Certificate2.CreateFromPemFile(files.LeafFile, files.LeafKeyFile));

        using var probe = PemCertificate.ImportKey(ProbeCertificate.Create(server));

        Assert.True(probe.HasPrivateKey && ProbeCertificate.IsOf(server, probe));
    }
}
