using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Authentication;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Emulator.Rehearsals;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A service that keeps state without saying what a replacement does to it lets one test affect the next.</summary>
public sealed class StatefulServiceTests
{
    private const BindingFlags Fields = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly ServiceDescriptor[] Registered =
        [.. new ServiceCollection().AddNomadServices(new ServerOptions(TestServer.Settings))];

    /// <summary>The services whose state is not theirs to keep or to drop.</summary>
    private static readonly Type[] Exempt =
    [
        // The stored state, and what the store itself resets with it.
        typeof(StateStore), typeof(EventLog), typeof(BlockingQuery),
        // They are in folders before State, or only hold a value. ModeKeeper, IdSequence and ConditionChanges speak for them.
        typeof(CurrentMode), typeof(SeededRandom), typeof(CurrentCondition), typeof(HeldRequests),
        // Requests in progress, which remove themselves.
        typeof(OpenWatches), typeof(DelayedRequests), typeof(ReleasedRequests), typeof(SimulationMiddleware), typeof(BlockedReaders),
        typeof(OpenHandshakes), typeof(UnstatedLimitHints),
        // It only counts, and only differences of the count matter.
        typeof(HeartbeatClock),
        // Its counts cover the time since the start.
        typeof(RequestCounters),
        // Locks.
        typeof(StepGate), typeof(ClockDriver), typeof(Fleet),
        // Caches that check at each use which snapshot they belong to.
        typeof(Callers),
        // They are set once, at the start of the cluster.
        typeof(ClusterOptionsAccessor), typeof(StateOpener), typeof(ResponseHeaders),
        // It has a cluster of its own, which ends with it.
        typeof(Rehearsal),
    ];

    [Fact]
    public async Task EachServiceWithState_SaysWhatAReplacementDoesToIt()
    {
        await using var server = await TestServer.StartAsync();
        var told = server.Cluster.Services.GetServices<IStatefulService>().Select(service => service.GetType()).ToList();
        var stateful = Registered
            .Where(service => service is { Lifetime: ServiceLifetime.Scoped, IsKeyedService: false })
            .Where(service => !service.ServiceType.IsGenericTypeDefinition)
            .SelectMany(service => server.Cluster.Services.GetServices(service.ServiceType))
            .Select(service => service!.GetType())
            .Distinct()
            .Where(HasState)
            // The simulation derives its state from the stored one, and begins again with each replacement.
            .Where(type => type != typeof(SimulationLoop) && type != typeof(ProgressWatch))
            .Where(type => !type.IsAssignableTo(typeof(ISimulationComponent)))
            .ToList();

        Assert.Empty(stateful.Except(told).Except(Exempt).Select(type => type.Name));
        Assert.Empty(Exempt.Except(stateful).Select(type => type.Name));
        var implementing = typeof(ServerApp).Assembly.GetTypes().Where(type => type.GetInterfaces().Contains(typeof(IStatefulService)));
        Assert.Empty(implementing.Except(told).Select(type => type.Name));
    }

    [Theory]
    [InlineData(typeof(Counter), true)]
    [InlineData(typeof(Remembering), true)]
    [InlineData(typeof(Owner), true)]
    [InlineData(typeof(Delegating), false)]
    public void State_IsFound_InFieldsCollectionsAndOwnedObjects(Type type, bool expected) => Assert.Equal(expected, HasState(type));

    private static bool HasState(Type type) => HasState(type, []);

    private static bool HasState(Type type, HashSet<Type> seen) =>
        type.Namespace?.StartsWith(nameof(NomadNodes), StringComparison.Ordinal) is true
        && seen.Add(type)
        && type.GetFields(Fields).Any(field =>
            // The compiler does not make the parameters of a primary constructor read-only.
            (!field.IsInitOnly && !field.Name.EndsWith(">P", StringComparison.Ordinal))
            || IsMutable(field.FieldType)
            || (!IsService(field.FieldType) && !IsRecord(field.FieldType) && HasState(field.FieldType, seen)));

    private static bool IsMutable(Type type) =>
        type is { IsClass: true, Namespace: "System.Collections.Generic" or "System.Collections.Concurrent" or "System.Threading.Channels" }
        || type == typeof(SemaphoreSlim);

    private static bool IsService(Type type) => Registered.Any(service => service.ServiceType == type);

    private static bool IsRecord(Type type) => type.IsValueType || type.GetMethod("<Clone>$") is not null;

    private sealed class Counter
    {
        public int Count { get; set; }
    }

    private sealed class Remembering
    {
        public List<string> Names { get; } = [];
    }

    private sealed class Owner
    {
        public Counter Counter { get; } = new();
    }

    private sealed class Delegating(StateStore store)
    {
        public ulong Index => store.Current.Index;
    }
}
