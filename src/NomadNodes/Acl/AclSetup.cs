using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Acl;

internal static class AclSetup
{
    public static IServiceCollection AddAcl(this IServiceCollection services) => services
        .AddScoped<AclBootstrap>()
        .AddScoped<AclReadService>()
        .AddScoped<AclTokenReadService>()
        .AddScoped<AclTokenWriteService>()
        .AddScoped<AclPolicyWriteService>()
        .AddScoped<AclRoleWriteService>()
        .AddScoped<AclAuthMethodWriteService>()
        .AddScoped<AclBindingRuleWriteService>()
        .AddScoped<OneTimeTokens>();
}
