// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/declared/familyfile.h"

namespace lockscope {

// Each line that begins with "#" and no blank is an example: taking the "#" away makes it work (a test does).
QByteArray familyFileTemplate()
{
    return R"(# Custom lock families for Lockscope. Lines that begin with # are comments.
# Lockscope reloads this file whenever it changes. For all keys, see docs/reference/families-file.md.

# A string lock whose value is the token. <order> matches that part of the key name.

#[family billing]
#about = Billing's own mutex (Perl)
#key = billing:<order>:lock
#type = string
#token = /[a-z0-9.-]+:\d+:[0-9a-f]{16}/
#ttl = required
#owner = ^(?<host>[^:]+):(?<pid>\d+):
#channel = billing:<order>:wake
#message = free
#fence = billing:<order>:fence
#auxiliary = billing:<order>:info

# A hash with the holder in one field and the reentrancy count in another.

#[family importer]
#key = importer:<name>
#type = hash
#holder = field owner
#count = field depth
#token = uuid
#queue = importer:<name>:queue
#wake-list = importer:<name>:signal
#wake-value = go
#wake-ttl = 1000

# A semaphore: the members of a sorted set hold permits until the time in their scores.

#[family crawler]
#key = crawl:*:slots
#type = zset
#mode = semaphore
#deadline = score-ms

# What is normal for a group of locks. The roles are mutex, leader, schedule, queued_job, throttle and none.

#[group pollers]
#key = lock:tenant:<name>:poller
#role = leader

# Extract holder details from the tokens of built-in families.

#[owner workers]
#families = plain, redsync
#pattern = ^(?<host>[a-z0-9-]+)/(?<pid>\d+)/(?<job>\w+)/(?<time_ms>\d{13})$
)";
}

} // namespace lockscope
