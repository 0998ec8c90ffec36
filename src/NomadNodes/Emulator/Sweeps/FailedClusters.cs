namespace NomadNodes.Emulator.Sweeps;

/// <summary>The last clusters that have got the failure of a run, with the course and story of each. This type is thread-safe.</summary>
internal sealed class FailedClusters
{
    private const int MaxStories = 3;

    private readonly Lock _lock = new();
    private readonly OrderedDictionary<string, FailedCluster> _clusters = [];

    /// <summary>Takes the course and the story from a cluster that has got the failure.</summary>
    public void Follow(string cluster, ClusterFailure failure)
    {
        lock (_lock)
        {
            _clusters.Remove(cluster);
            _clusters[cluster] = new FailedCluster(failure);
            if (_clusters.Count > MaxStories)
            {
                _clusters.RemoveAt(0);
            }
        }
    }

    /// <summary>Keeps the last course and story of a cluster that is stopping, and releases the cluster.</summary>
    public void Freeze(ClusterFailure failure) => Copy().ForEach(cluster => cluster.Value.FreezeIf(failure));

    public void Clear()
    {
        lock (_lock)
        {
            _clusters.Clear();
        }
    }

    /// <summary>Gets the course in the cluster that got the failure last, or null if none has got it.</summary>
    public FailureCourse? ReadCourse() => Copy() is [.., var last] ? last.Value.Course : null;

    /// <summary>Gets the stories of the clusters as one text, or null if none has got the failure.</summary>
    public string? ReadStory() => Copy() switch
    {
        [] => null,
        [var only] => only.Value.Story,
        var several => string.Join('\n', several.Select(one => $"In the {NameOf(one.Key)}:\n{SweepReport.Indent(one.Value.Story)}")),
    };

    private static string NameOf(string cluster) => cluster.Length == 0 ? "default cluster" : $"cluster {cluster}";

    private List<KeyValuePair<string, FailedCluster>> Copy()
    {
        lock (_lock)
        {
            return [.. _clusters];
        }
    }

    private sealed class FailedCluster(ClusterFailure failure)
    {
        private volatile ClusterFailure? _live = failure;
        private FailureCourse? _lastCourse;
        private string _lastStory = "";

        public FailureCourse? Course => _live?.ReadCourse() ?? _lastCourse;

        public string Story => _live?.ReadStory() ?? _lastStory;

        public void FreezeIf(ClusterFailure stopping)
        {
            if (_live == stopping)
            {
                _lastCourse = stopping.ReadCourse() with { NeedsClock = false };
                _lastStory = stopping.ReadStory();
                _live = null;
            }
        }
    }
}
