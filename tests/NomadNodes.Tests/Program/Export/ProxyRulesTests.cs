using NomadNodes.Cli.Export;

namespace NomadNodes.Tests.Program.Export;

public sealed class ProxyRulesTests
{
    [Theory]
    [InlineData("", "http://127.0.0.2:4646", false)]
    [InlineData("", "http://localhost:4646", false)]
    [InlineData("", "http://[::1]:4646", false)]
    [InlineData("", "http://nomad.example:4646", true)]
    [InlineData("*", "http://nomad.example", false)]
    [InlineData("a.example, * ,", "http://10.1.2.3", false)]
    [InlineData("10.0.0.0/8", "http://10.1.2.3:4646", false)]
    [InlineData("10.9.9.9/8", "http://10.1.2.3:4646", false)]
    [InlineData("10.0.0.0/8", "http://[::ffff:10.1.2.3]", false)]
    [InlineData("10.0.0.0/16", "http://10.1.2.3", true)]
    [InlineData("10.0.0.0/8", "http://nomad.example", true)]
    [InlineData("10.0.0.0/99,10/8,10,.3", "http://10.1.2.3", true)]
    [InlineData("2001:db8::/32", "http://[2001:db8::1]:4646", false)]
    [InlineData("2001:db8:0::1", "http://[2001:db8::1]:4646", false)]
    [InlineData("[2001:db8::1]:4646", "http://[2001:db8::1]:4646", false)]
    [InlineData("[2001:db8::1]:80", "http://[2001:db8::1]:4646", true)]
    [InlineData("10.1.2.3", "http://10.1.2.3:4646", false)]
    [InlineData("10.1.2.3:80", "http://10.1.2.3", false)]
    [InlineData("10.1.2.3:80", "http://10.1.2.3:4646", true)]
    [InlineData("Nomad.Example", "http://nomad.example", false)]
    [InlineData("nomad.example", "http://eu.nomad.example", false)]
    [InlineData("mad.example", "http://nomad.example", true)]
    [InlineData(".nomad.example", "http://eu.nomad.example", false)]
    [InlineData("*.nomad.example", "http://eu.nomad.example", false)]
    [InlineData(".nomad.example,*.nomad.example,*mad.example", "http://nomad.example", true)]
    [InlineData("nomad.example:4646", "http://nomad.example:4646", false)]
    [InlineData("nomad.example:4647", "http://nomad.example:4646", true)]
    [InlineData("a.example nomad.example", "http://nomad.example", true)]
    public void NoProxy_ExcludesAddresses(string noProxy, string address, bool usesProxy) =>
        Assert.Equal(usesProxy, Find(address, "HTTP_PROXY=http://proxy.example", "NO_PROXY=" + noProxy) is not null);

    [Theory]
    [InlineData("http", "http://a.example/", "HTTP_PROXY=http://a.example", "http_proxy=http://b.example")]
    [InlineData("http", "http://b.example/", "HTTP_PROXY=", "http_proxy=http://b.example")]
    [InlineData("https", "http://b.example/", "HTTP_PROXY=http://a.example", "https_proxy=http://b.example")]
    [InlineData("https", null, "HTTP_PROXY=http://a.example")]
    [InlineData("http", null, "HTTPS_PROXY=http://a.example", "ALL_PROXY=http://a.example")]
    [InlineData("http", null, "HTTP_PROXY=http://a.example", "no_proxy=*")]
    [InlineData("http", "http://a.example/", "HTTP_PROXY=http://a.example", "NO_PROXY=a", "no_proxy=*")]
    [InlineData("http", "http://me:p%40w@a.example:3128/", "HTTP_PROXY=me:p%40w@a.example:3128")]
    [InlineData("http", "socks5://me:p%40w@a.example:1080/", "HTTP_PROXY=socks5h://me:p%40w@a.example")]
    [InlineData("http", "http://a.example:3128/", "HTTP_PROXY=ftp://a.example:3128")]
    public void Variables_ChooseTheProxy(string scheme, string? proxy, params string[] variables) =>
        Assert.Equal(proxy, Find($"{scheme}://nomad.example:4646", variables)?.AbsoluteUri);

    private static Uri? Find(string address, params string[] variables)
    {
        var environment = variables.Select(variable => variable.Split('=', 2)).ToDictionary(parts => parts[0], parts => parts[1]);
        var command = new ExportCommandLine();
        var options = command.Read(command.Parse(["--from", address]), environment.GetValueOrDefault);
        return options.Proxies.Find(options.From);
    }
}
