using FleetKeeper;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(TimeProvider.System);
builder.Services.AddSingleton<ICloud, ManualCloud>();
builder.Services.AddHttpClient<NomadClient>(client =>
{
    client.BaseAddress = new Uri(builder.Configuration["NOMAD_ADDR"] ?? "http://127.0.0.1:4646");
    client.Timeout = TimeSpan.FromSeconds(20);
});
builder.Services.AddSingleton<Keeper>();
builder.Services.AddHostedService(services => services.GetRequiredService<Keeper>());

var app = builder.Build();
app.MapGet("/machines", (ICloud cloud, CancellationToken aborted) => cloud.ListAsync(aborted));
app.Run();
