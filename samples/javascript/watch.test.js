// Tests watch.js against a NomadNodes server, which `npm test` starts with nomadnodes exec.
import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { countByStatus, watchNodes } from './watch.js';

const address = process.env.NOMAD_ADDR;
assert.ok(address, 'NOMAD_ADDR is not set. Run npm test.');

async function control(method, path, body) {
    const answer = await fetch(`${address}/_emulator${path}`, { method, body: JSON.stringify(body), signal: AbortSignal.timeout(30_000) });
    assert.ok(answer.ok, `${method} ${path}: ${answer.status}`);
    return answer.json();
}

beforeEach(() => control('POST', '/reset', { Seed: 'empty' }));

test('nodes are counted by their status', async () => {
    await control('PUT', '/nodes', [{ Name: 'a', Status: 'ready' }, { Name: 'b', Status: 'ready' }, { Name: 'c', Status: 'down' }]);
    assert.deepEqual(await countByStatus(address), { ready: 2, down: 1 });
});

test('what happens to a node is told in order', async () => {
    const { Index, Nodes: [{ ID }] } = await control('PUT', '/nodes', [{ Name: 'web-1', Status: 'ready' }]);
    await control('PUT', `/node/${ID}/status`, { Status: 'down' });
    const events = watchNodes(address, { after: Index, signal: AbortSignal.timeout(30_000) });
    const down = await events.next();
    await control('PUT', `/node/${ID}/status`, { Status: 'ready' });
    const ready = await events.next();
    await events.return();
    assert.deepEqual([down, ready].map(({ value }) => `${value.name} ${value.status}`), ['web-1 down', 'web-1 ready']);
});

test('an event from before the start is not reported', async () => {
    const { Index, Nodes: [{ ID }] } = await control('PUT', '/nodes', [{ Name: 'web-1', Status: 'ready' }]);
    const events = watchNodes(address, { after: Index, signal: AbortSignal.timeout(30_000) });
    const first = events.next();
    // The stream repeats the old event only if it opens before the next one.
    await control('GET', '/requests/wait?path=/v1/event/stream');
    await control('PUT', `/node/${ID}/status`, { Status: 'down' });
    const { value } = await first;
    await events.return();
    assert.equal(value.status, 'down');
});

test('a failed read of the index is an error, and replays no old events', async () => {
    await control('PUT', '/nodes', [{ Name: 'web-1', Status: 'down' }]);
    await control('PUT', '/faults', { Path: '/v1/nodes', Status: 500, Count: 1 });
    await assert.rejects(watchNodes(address, { signal: AbortSignal.timeout(30_000) }).next(), /500/);
});
