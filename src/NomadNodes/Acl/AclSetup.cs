using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Acl;

internal static class AclSetup
{
    public static IServiceCollection AddAcl(this IServiceCollection services) => services
        .AddScoped<AclBootstrap>()
        .AddScoped<AclReads>()
        .AddScoped<AclTokenReads>()
        .AddScoped<AclTokenWrites>()
        .AddScoped<AclPolicyWrites>()
        .AddScoped<AclRoleWrites>()
        .AddScoped<AclAuthMethodWrites>()
        .AddScoped<AclBindingRuleWrites>()
        .AddScoped<OneTimeTokens>();
}
