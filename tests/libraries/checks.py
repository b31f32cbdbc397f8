# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks. Each one gets a Stage: new servers, a CLI, and clients of one lock type."""
import shlex
import threading

from harness import expect, result_of, wait_until
from locktypes import NAME

# No word in this name suggests a lock, a job or data.
PLAIN_NAME = 'northwind'
DEFAULT_LEASE = -1
ACTION = ('--yes', '--reason', 'test')
# More diagnoses at once would delay each other's replies on a small machine, which ends their traces.
DIAGNOSES = threading.Semaphore(20)


def force_release(stage):
    results = stage.cli.run('force-release', *stage.type.keys, '--any-token', '--json', *ACTION).json['results']
    expect({result['outcome'] for result in results} == {'released'}, 'the lock was not released')
    return results


def diagnose(stage, duration):
    # --force, because a busy machine must not make the safety check refuse MONITOR.
    report = stage.cli.run('diagnose', '--yes', '--force', '--json', '--duration', duration).json
    stage.was_incomplete = not report['complete']
    expect(report['traced'], 'the diagnosis ran without a trace')
    return report


def suggested_releases(problems):
    commands = [step['command'] or '' for problem in problems for step in problem['next']]
    return [shlex.split(command)[1:] for command in commands if ' force-release ' in command]


def warm_up(stage):
    """Loads a worker's classes before many checks compete with it for the processor."""
    expect(stage.holder().unlock(), 'the holder could not unlock')


def recognition(stage):
    """A held lock is listed once with its library, its auxiliary keys are not, and a released lock is gone."""
    holder = stage.holder()
    stage.waiter()
    kind = stage.type
    locks = stage.cli.run('list', '--json').json['locks']
    found = sorted((lock.get('parts', [lock])[0]['key'], lock['family'], lock['mode']) for lock in locks)
    expect(found == [(key, kind.family, kind.mode) for key in kind.keys if kind.listed], f'list found {found}')

    shown = stage.cli.run('show', kind.keys[0], '--json').json
    expect(shown['family'] == kind.family and shown['held'], 'show did not recognize the held lock')
    if kind.family == 'huey':
        expect(shown['token'] == f'billing.lock.{NAME}', "show does not name the lock's field")
    if kind.no_waiters:
        expect(shown['waiters'] is None and kind.no_waiters in shown['waiters_reason'], 'waiters are not explained')
    else:
        expect(shown['waiters'] == int(kind.subscribes), f'show counted {shown["waiters"]} waiters')
        expect(shown['waiters_bound'] == 'at_least', 'a count of subscribers is only a lower bound')
    expect(holder.unlock(), 'the holder lost its lock, although Lockscope only read it')


def defaults(stage):
    """With the library's default settings and a plain name, a held lock is listed, and can be released."""
    kind = stage.type
    options = {'name': PLAIN_NAME} if kind.needs_lease else {'name': PLAIN_NAME, 'lease_ms': DEFAULT_LEASE}
    keys = [key.replace(NAME, PLAIN_NAME) for key in kind.keys]
    expect(stage.holder(**options).unlock(), 'the holder could not unlock')

    # A default lease can be as short as 5 s, so a list counts only if the hold has outlasted it.
    found = []

    def has_listed_a_hold():
        stage.holder(**options)
        locks = stage.cli.run('list', '--json', *(['--possible'] if kind.is_possible_by_default else [])).json['locks']
        found[:] = sorted((lock.get('parts', [lock])[0]['key'], lock['family']) for lock in locks)
        return stage.servers.masters[0].redis.exists(*keys) == len(keys)
    wait_until(has_listed_a_hold, 'a hold outlasts the list')
    expect(found == [(key, kind.family) for key in keys], f'list found {found}')
    if kind.is_possible_by_default:
        expect(not stage.cli.run('list', '--json').json['locks'], 'a guess is listed as a lock')
        expect(f'possible lock: {keys[0]}' in stage.cli.run('list').text, 'list does not name the possible lock')

    results = stage.cli.run('force-release', *keys, '--any-token', '--json', *ACTION, status=None).json['results']
    expect({result['outcome'] for result in results} <= {'released', 'already_gone'}, 'the lock was not released')
    expect(stage.rival(**options).lock(), 'the lock cannot be acquired again')


def release(stage):
    """A force-release wakes the waiter, and leaves a lock that works."""
    stage.holder()
    waiter = stage.waiter()
    force_release(stage)
    hand_over(stage, waiter)


def hand_over(stage, waiter):
    expect(result_of(waiter.waiting, 'the waiter has the lock'), 'the waiter gave up')
    rival = stage.rival()
    expect(not rival.try_lock(), 'two clients have the lock')
    expect(waiter.unlock(), 'the new holder could not unlock')
    expect(rival.lock(), 'the lock cannot be acquired again')


def undo(stage):
    """After a restore, the holder has its lock again. Otherwise, the preview has said that there is no undo."""
    kind = stage.type
    holder = stage.holder()
    preview = stage.cli.run('force-release', *kind.keys, '--any-token', '--dry-run')
    results = force_release(stage)
    if kind.no_undo:
        expect(kind.no_undo in preview.text, 'the preview does not say why the release cannot be undone')
        for result in results:
            expect(kind.no_undo in result['no_way_back'], 'the result offers an undo')
            expect(stage.cli.run('restore', result['audit_id'], *ACTION, status=None).status != 0, 'restore succeeded')
        expect(stage.rival().lock(), 'the refused restore blocks the lock')
        return
    for result in results:
        expect(kind.undo_caution in stage.cli.run('restore', result['audit_id'], '--dry-run').text,
               'the preview of the restore lacks its warning')
        caution = stage.cli.run('restore', result['audit_id'], '--json', *ACTION).json.get('caution', '')
        expect(kind.undo_caution in caution and bool(caution) == bool(kind.undo_caution), f'the caution is {caution!r}')
    rival = stage.rival()
    expect(not rival.try_lock(), 'the restored lock does not keep a rival out')
    expect(holder.unlock(), 'the holder does not recognize its restored lock')
    expect(rival.lock(), 'the lock cannot be acquired again')


def acquire(stage):
    """An operator's own lock keeps the library waiting until its release, or acquire says why it cannot."""
    kind = stage.type
    expect(stage.holder().unlock(), 'the holder could not unlock')
    key = kind.keys[0]
    # The counter of a fenced lock shows its library even while the lock is free.
    needs_family = kind.own_family and kind.name != 'fenced'
    if needs_family or kind.no_acquire:
        expect(stage.cli.run_on_terminal('acquire', key) in (1, 2), 'a terminal got a string that harms the library')
        scripted = stage.cli.run('acquire', key, status=None)
        expect(scripted.status in (1, 2), 'a script got a string that harms the library')
        # A job may get the string with a warning. It is gone when the command has ended.
        said = stage.cli.run('acquire', key, '--', 'true', status=None).text
        expect((kind.no_acquire or kind.own_family) in said, 'acquire did not explain the conflict')
    if kind.no_acquire:
        expect(stage.rival().lock(), 'the library no longer works')
        return
    family = ('--family', kind.own_family) if needs_family else ()
    granted = stage.cli.run('acquire', key, '--ttl', '30m', '--json', *family)
    hold_as_operator(stage, granted)


def acquire_after_wait(stage):
    """Without --family, acquire takes the format from the hold that it waits for, or refuses."""
    kind = stage.type
    holder = stage.holder()
    words = ('acquire', kind.keys[0], '--ttl', '30m', '--json', '--wait', '150s')
    if kind.no_acquire:
        refused = stage.cli.run(*words, status=None)
        expect(refused.status != 0 and kind.no_acquire in refused.text, 'acquire did not refuse')
        expect(holder.unlock() and stage.rival().lock(), 'the library no longer works')
        return
    commands = stage.servers.lock_commands()
    acquiring = stage.in_background(stage.cli.run, *words)
    wait_until(lambda: acquiring.done() or stage.servers.lock_commands() > commands, 'acquire waits')
    expect(holder.unlock(), 'the holder could not unlock')
    hold_as_operator(stage, acquiring.result())


def hold_as_operator(stage, granted):
    key = stage.type.keys[0]
    expect(not granted.err, 'acquire warned of a lock that suits the library')
    expect(not stage.client().try_lock(), "the operator's lock does not keep a client out")
    waiter = stage.waiter()
    stage.cli.run('extend', key, '--ttl', '31m', '--token', granted.json['token'])
    expect(not waiter.waiting.done(), 'the waiter did not wait for the operator')
    stage.cli.run('release', key, '--token', granted.json['token'])
    hand_over(stage, waiter)


def healthy(stage):
    """Two clients take turns, and a third holds and renews another lock. Nothing is a warning."""
    clients = [stage.client(lease_ms=stage.default_lease_ms), stage.rival(lease_ms=stage.default_lease_ms)]
    long_holder = stage.holder(name='stock-sync', lease_ms=0) if stage.type.renews else None
    for client in clients:  # connects them, which takes long on a busy machine
        expect(client.lock() and client.unlock(), 'a client did not get its turn')
    stop = threading.Event()

    def take_turns():
        turns = 0
        while turns < 2 or not stop.is_set():
            client = clients[turns % 2]
            expect(client.lock(), 'a client did not get its turn')
            stop.wait(0.5)
            expect(client.unlock(), 'a client could not unlock')
            stop.wait(0.5)
            turns += 1

    stage.yield_slot()
    with DIAGNOSES:
        turns = stage.in_background(take_turns)
        try:
            report = diagnose(stage, '25s')
        finally:
            stop.set()
            turns.result()
    warnings = [problem['summary'] for problem in report['problems'] if problem['severity'] != 'info']
    expect(not warnings and not suggested_releases(report['problems']), f'false alarm: {warnings}')
    if stage.type.listed:
        expect(any(group['releases'] for group in report['groups']), 'the diagnosis saw no release')
    expect(not long_holder or long_holder.unlock(), 'the holder lost its lock during the diagnosis')


def killed(stage):
    """The holder's process is killed. The diagnosis names the lock, and a release gives the lock to the waiter."""
    kind = stage.type
    stage.holder(worker=stage.victim)
    waiter = stage.waiter()
    stage.kill_victim()
    # A silent hold is a lead after a minute. The diagnosis ends earlier if it finds a problem.
    with DIAGNOSES:
        report = diagnose(stage, '80s')

    def names_the_lock(entry):
        return any(NAME in key or key in kind.keys for key in entry['keys'])
    problems = [problem for problem in report['problems'] if problem['severity'] != 'info' and names_the_lock(problem)]
    leads = [group for group in report['groups'] if group['result'] == 'unverified' and names_the_lock(group)]
    commands = suggested_releases(problems)
    found = {'lead': leads or problems, 'problem': problems, 'command': commands}
    expect(found[kind.killed], f'the diagnosis gave no {kind.killed}; its result is {report["result"]}')
    expect(all(problem['liveness'] != 'alive' for problem in problems), 'the dead holder is called alive')
    if commands:
        stage.cli.run(*commands[0], '--yes')
    else:
        force_release(stage)
    hand_over(stage, waiter)


def hung(stage):
    """A watchdog renews the parts of a hung holder's multi-lock. They are one problem, and no release adds a lock."""
    keys = list(stage.type.keys)
    stage.holder(lease_ms=0)
    waiter = stage.waiter(lease_ms=0)
    stage.yield_slot()
    with DIAGNOSES:
        report = diagnose(stage, '80s')
    problems = [problem for problem in report['problems'] if problem['severity'] != 'info']
    expect([sorted(problem['keys']) for problem in problems] == [keys], 'the parts are not one problem')
    expect(not suggested_releases(problems), 'a release is suggested for a holder that renews')
    preview = stage.cli.run('force-release', keys[0], '--any-token', '--dry-run').text
    expect('holder:=' in preview, 'the preview of one part does not give the filter for the other')
    force_release(stage)
    hand_over(stage, waiter)


def failover(stage):
    """A lock survives a failover, and its release on the new master wakes the waiter."""
    stage.holder()
    waiter = stage.waiter()
    before = stage.cli.run('show', NAME, '--json').json
    stage.yield_slot()
    stage.servers.fail_over()
    wait_until(lambda: stage.cli.run('show', NAME, '--json').json['waiters'] and stage.servers.subscriptions(),
               'the waiter has moved to the new master')
    locks = stage.cli.run('list', '--json').json['locks']
    expect([lock['token'] for lock in locks] == [before['token']], 'the lock did not survive the failover')
    expect(locks[0]['node'] != before['node'], 'the list still uses the former master')
    force_release(stage)
    hand_over(stage, waiter)
