using System.Text.RegularExpressions;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Pages;

namespace NomadNodes.Cli.OpenApi;

/// <summary>Makes the links from the description of an endpoint to a page of docs/ work on a running server.</summary>
internal static partial class DescriptionLinks
{
    // The library has no manual in HTML. It serves Markdown at this address, from which the program redirects a browser.
    private const string Address = ControlApi.Prefix + DocumentationControlEndpoints.Path + "/";

    public static string Resolve(string markdown) => StartOfPageName().Replace(markdown, Address);

    [GeneratedRegex(@"(?<=\]\()(?=[\w-]+\.md[#)])")]
    private static partial Regex StartOfPageName();
}
