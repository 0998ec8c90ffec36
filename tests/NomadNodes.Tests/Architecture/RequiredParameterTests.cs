using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Cli;
using NomadNodes.Hosting;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Architecture;

/// <summary>A caller that can omit the version or a service gets a default, and its cluster then follows two rules.</summary>
public sealed class RequiredParameterTests
{
    private const BindingFlags Declared =
        BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly HashSet<Type> VersionsAndServices =
    [
        typeof(ApiVersion),
        typeof(EmulatedVersion),
        .. new ServiceCollection().AddNomadServices(new ServerOptions(new ServerSettings())).Select(service => service.ServiceType),
    ];

    [Theory]
    [InlineData(typeof(ServerApp))]
    [InlineData(typeof(StopSignal))]
    public void VersionsAndServices_AreNeverOptional(Type ofAssembly) => Assert.Empty(OptionalIn(ofAssembly.Assembly.GetTypes()));

    [Fact]
    public void Check_FindsEachKindOfOptionalParameter() => Assert.Equal(
        ["Careless..ctor: mode", "Careless.Describe: older", "Careless.Describe: release", "Careless.Describe: version"],
        OptionalIn([typeof(Careless)]).Order(StringComparer.Ordinal));

    // Public methods are for users, who have no container.
    private static IEnumerable<string> OptionalIn(Type[] types) =>
        from type in types
        from method in type.GetMethods(Declared).Concat<MethodBase>(type.GetConstructors(Declared))
        where !(type.IsVisible && method.IsPublic)
        from parameter in method.GetParameters()
        where parameter.IsOptional && IsVersionOrService(parameter)
        select $"{type.Name}.{method.Name}: {parameter.Name}";

    private static bool IsVersionOrService(ParameterInfo parameter) =>
        VersionsAndServices.Contains(Nullable.GetUnderlyingType(parameter.ParameterType) ?? parameter.ParameterType)
        || parameter.RawDefaultValue is NomadVersion.Number;

    private sealed class Careless(CurrentMode? mode = null)
    {
        public string Describe(ApiVersion version = default, ApiVersion? older = null, string release = NomadVersion.Number, int n = 0) =>
            $"{mode} {version} {older} {release} {n}";
    }
}
