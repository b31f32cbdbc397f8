<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// Symfony Lock with RedisStore. Run: lockscope-cli stress --uri sandbox: --adapter -- php symfony_lock.php
use Symfony\Component\Lock\{Exception\LockConflictedException, LockFactory, Store\RedisStore};

ini_set('display_errors', 'stderr');
require is_file('vendor/autoload.php') ? 'vendor/autoload.php' : 'Symfony/Component/Lock/autoload.php';

while ($request = json_decode(fgets(STDIN), true)) {
    $reply = ['ok' => true];
    $ttl = $request['ttl_ms'] / 1000;
    try {
        $init ??= $request;
        $server = $init['servers'][0];
        if (!isset($factory)) {
            $redis = new Redis();
            $redis->connect($server['host'], $server['port']);
            isset($server['password']) && $redis->auth([$server['username'] ?? 'default', $server['password']]);
            $redis->select($server['db']);
            $redis->setOption(Redis::OPT_PREFIX, $init['prefix']); // the store also writes a key of its own
            // The store's own TTL, 300 s by default, applies until acquire() has made its second round trip.
            // In 5.4, a blocking acquire() fails once it has waited for longer than that TTL, so long_wait fails.
            $factory = new LockFactory(new RedisStore($redis, $ttl));
        }
        match ($request['op']) {
            'init' => $reply += ['name' => 'Symfony Lock', 'features' => ['wait']],
            'acquire' => $reply['ok'] = ($lock = $factory->createLock($request['key'], $ttl, false))
                ->acquire(($request['wait_ms'] ?? 0) > 0), // the blocking call has no time limit
            'extend' => $lock->refresh(),
            'release' => $lock->release(),
        };
    } catch (LockConflictedException) {
        $reply = ['ok' => false];
    } catch (Exception $error) {
        $reply = ['error' => ($error->getPrevious() ?? $error)->getMessage()];
        $factory = null; // phpredis does not recover from a failed reconnection
    }
    echo json_encode(['id' => $request['id']] + $reply), "\n";
}
