<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// Laravel's Cache::lock() on Redis. Run: lockscope-cli stress --uri sandbox: --adapter -- php laravel.php
use Illuminate\{Cache\RedisStore, Contracts\Cache\LockTimeoutException, Redis\RedisManager};

ini_set('display_errors', 'stderr');
$debian = ['Illuminate/Cache/autoload.php', 'Illuminate/Redis/autoload.php'];
foreach (is_file('vendor/autoload.php') ? ['vendor/autoload.php'] : $debian as $autoloader) {
    require_once $autoloader;
}

while ($request = json_decode(fgets(STDIN), true)) {
    try {
        if ($request['op'] === 'init') {
            $server = $request['servers'][0];
            $store = new RedisStore(new RedisManager(null, 'phpredis', ['default' => [
                'host' => $server['host'], 'port' => $server['port'], 'database' => $server['db'],
                'password' => isset($server['password']) ? [$server['username'] ?? 'default', $server['password']] : null,
            ]]));
        }
        $seconds = (int) ceil($request['ttl_ms'] / 1000); // Laravel takes whole seconds
        $wait = (int) ceil(($request['wait_ms'] ?? 0) / 1000);
        if ($request['op'] === 'acquire') {
            $lock = $store->lock($request['key'], $seconds);
        }
        $reply = match ($request['op']) {
            'init' => ['ok' => true, 'name' => 'Laravel Cache::lock', 'features' => ['wait']],
            'acquire' => ['ok' => $wait > 0 ? $lock->block($wait) : $lock->get(), 'token' => $lock->owner()],
            'release' => ['ok' => $lock->release()],
            default => ['error' => 'this adapter cannot extend a lock'],
        };
    } catch (LockTimeoutException) {
        $reply = ['ok' => false];
    } catch (Exception $error) {
        $reply = ['error' => $error->getMessage()];
    }
    echo json_encode(['id' => $request['id']] + $reply), "\n";
}
