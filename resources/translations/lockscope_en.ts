<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en_US" sourcelanguage="en_US">
<context>
    <name>ConnectionText</name>
    <message numerus="yes">
        <source>%Ln masters</source>
        <translation>
            <numerusform>%Ln master</numerusform>
            <numerusform>%Ln masters</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1; %2 slots are not served</source>
        <translation>
            <numerusform>%1; %2 slot is not served</numerusform>
            <numerusform>%1; %2 slots are not served</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::AlertBar</name>
    <message numerus="yes">
        <source>%Ln alerts</source>
        <translation>
            <numerusform>%Ln alert</numerusform>
            <numerusform>%Ln alerts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln problems</source>
        <translation>
            <numerusform>%Ln problem</numerusform>
            <numerusform>%Ln problems</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::AlertRulesDialog</name>
    <message numerus="yes">
        <source>%Ln alerts would fire if these conditions persist:</source>
        <translation>
            <numerusform>%Ln alert would fire if these conditions persist:</numerusform>
            <numerusform>%Ln alerts would fire if these conditions persist:</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Alerts</name>
    <message numerus="yes">
        <source>%1; %n more locks are affected</source>
        <translation>
            <numerusform>%1; %n more lock is affected</numerusform>
            <numerusform>%1; %n more locks are affected</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert rules have errors and are not evaluated: %1</source>
        <translation>
            <numerusform>%n alert rule has an error and is not evaluated: %1</numerusform>
            <numerusform>%n alert rules have errors and are not evaluated: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::AnswerLine</name>
    <message numerus="yes">
        <source>%Ln more</source>
        <comment>findings</comment>
        <translation>
            <numerusform>%Ln more</numerusform>
            <numerusform>%Ln more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ArmDialog</name>
    <message numerus="yes">
        <source>%Ln minutes</source>
        <translation>
            <numerusform>%Ln minute</numerusform>
            <numerusform>%Ln minutes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Assessment</name>
    <message numerus="yes">
        <source>%n locks like %1</source>
        <translation>
            <numerusform>%n lock like %1</numerusform>
            <numerusform>%n locks like %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n locks, including %1</source>
        <translation>
            <numerusform>%n lock, including %1</numerusform>
            <numerusform>%n locks, including %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n problems found.</source>
        <translation>
            <numerusform>%n problem found.</numerusform>
            <numerusform>%n problems found.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Confirm that the holder&apos;s work has stopped, and then release the locks.</source>
        <translation>
            <numerusform>Confirm that the holder&apos;s work has stopped, and then release the lock.</numerusform>
            <numerusform>Confirm that the holder&apos;s work has stopped, and then release the locks.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more problems are not shown. Use --verbose to show all.</source>
        <translation>
            <numerusform>%n more problem is not shown. Use --verbose to show all.</numerusform>
            <numerusform>%n more problems are not shown. Use --verbose to show all.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>at least %n attempts refused during the hold</source>
        <translation>
            <numerusform>at least %n attempt refused during the hold</numerusform>
            <numerusform>at least %n attempts refused during the hold</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n clients waiting</source>
        <translation>
            <numerusform>%n client waiting</numerusform>
            <numerusform>%n clients waiting</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>at least %n clients waiting</source>
        <translation>
            <numerusform>at least %n client waiting</numerusform>
            <numerusform>at least %n clients waiting</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more groups are not shown.</source>
        <translation>
            <numerusform>%n more group is not shown.</numerusform>
            <numerusform>%n more groups are not shown.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n lock commands returned an error.</source>
        <translation>
            <numerusform>%n lock command returned an error.</numerusform>
            <numerusform>%n lock commands returned an error.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The server rejected %n acquisitions, because the TTL was not a positive integer.</source>
        <translation>
            <numerusform>The server rejected %n acquisition, because the TTL was not a positive integer.</numerusform>
            <numerusform>The server rejected %n acquisitions, because the TTL was not a positive integer.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n attempts were refused although nobody held the lock.</source>
        <translation>
            <numerusform>%n attempt was refused although nobody held the lock.</numerusform>
            <numerusform>%n attempts were refused although nobody held the lock.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n releases found the lock already free.</source>
        <translation>
            <numerusform>%n release found the lock already free.</numerusform>
            <numerusform>%n releases found the lock already free.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Clients sent %n releases, but no client was seen to acquire such a lock.</source>
        <translation>
            <numerusform>Clients sent %n release, but no client was seen to acquire such a lock.</numerusform>
            <numerusform>Clients sent %n releases, but no client was seen to acquire such a lock.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n holds expired instead of being released.</source>
        <translation>
            <numerusform>%1 of %n hold expired instead of being released.</numerusform>
            <numerusform>%1 of %n holds expired instead of being released.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>At least %n holds are old, including %1.</source>
        <translation>
            <numerusform>At least %n hold is old, including %1.</numerusform>
            <numerusform>At least %n holds are old, including %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>No problem was proven, but %1 of %n lock groups could not be verified.</source>
        <translation>
            <numerusform>No problem was proven, but %1 of %n lock group could not be verified.</numerusform>
            <numerusform>No problem was proven, but %1 of %n lock groups could not be verified.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more unverified groups are not shown. Use --verbose to show all.</source>
        <translation>
            <numerusform>%n more unverified group is not shown. Use --verbose to show all.</numerusform>
            <numerusform>%n more unverified groups are not shown. Use --verbose to show all.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n holds expired instead of being released.</source>
        <translation>
            <numerusform>%n hold expired instead of being released.</numerusform>
            <numerusform>%n holds expired instead of being released.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The server also sent %n replies with error %1, for unknown keys.</source>
        <translation>
            <numerusform>The server also sent %n reply with error %1, for an unknown key.</numerusform>
            <numerusform>The server also sent %n replies with error %1, for unknown keys.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n waits ended without the lock after repeated attempts.</source>
        <translation>
            <numerusform>%n wait ended without the lock after repeated attempts.</numerusform>
            <numerusform>%n waits ended without the lock after repeated attempts.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n clients were waiting</source>
        <translation>
            <numerusform>%n client was waiting</numerusform>
            <numerusform>%n clients were waiting</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>at least %n clients were waiting</source>
        <translation>
            <numerusform>at least %n client was waiting</numerusform>
            <numerusform>at least %n clients were waiting</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n renewals missed in %1</source>
        <translation>
            <numerusform>%n renewal missed in %1</numerusform>
            <numerusform>%n renewals missed in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n attempts were refused within %1, and the lock was never released.</source>
        <translation>
            <numerusform>%n attempt was refused within %1, and the lock was never released.</numerusform>
            <numerusform>%n attempts were refused within %1, and the lock was never released.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The server evicted %n keys during the diagnosis.</source>
        <translation>
            <numerusform>The server evicted %n key during the diagnosis.</numerusform>
            <numerusform>The server evicted %n keys during the diagnosis.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n known locks vanished.</source>
        <translation>
            <numerusform>%n known lock vanished.</numerusform>
            <numerusform>%n known locks vanished.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other holds ended by a release or an eviction.</source>
        <translation>
            <numerusform>%n other hold ended by a release or an eviction.</numerusform>
            <numerusform>%n other holds ended by a release or an eviction.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n other hosts closed connections</source>
        <translation>
            <numerusform>%n other host closed connections</numerusform>
            <numerusform>%n other hosts closed connections</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hosts closed connections</source>
        <translation>
            <numerusform>%n host closed connections</numerusform>
            <numerusform>%n hosts closed connections</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>At least %n locks are no longer renewed, including %1.</source>
        <translation>
            <numerusform>At least %n lock is no longer renewed, including %1.</numerusform>
            <numerusform>At least %n locks are no longer renewed, including %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::AuditWindow</name>
    <message numerus="yes">
        <source>%Ln entries</source>
        <translation>
            <numerusform>%Ln entry</numerusform>
            <numerusform>%Ln entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The log has %1 rows. To detect truncation later, keep a copy of the last hash in a safe place: %2</source>
        <translation>
            <numerusform>The log has %1 row. To detect truncation later, keep a copy of the last hash in a safe place: %2</numerusform>
            <numerusform>The log has %1 rows. To detect truncation later, keep a copy of the last hash in a safe place: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Problem: %1. The preceding %2 rows are intact. Preserve the file and find out who had access to it.</source>
        <translation>
            <numerusform>Problem: %1. The preceding %2 row is intact. Preserve the file and find out who had access to it.</numerusform>
            <numerusform>Problem: %1. The preceding %2 rows are intact. Preserve the file and find out who had access to it.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Exported %Ln entries.</source>
        <translation>
            <numerusform>Exported %Ln entry.</numerusform>
            <numerusform>Exported %Ln entries.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The hash chain is intact (%Ln entries).</source>
        <translation>
            <numerusform>The hash chain is intact (%Ln entry).</numerusform>
            <numerusform>The hash chain is intact (%Ln entries).</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::BannerArea</name>
    <message numerus="yes">
        <source>%Ln more</source>
        <comment>messages</comment>
        <translation>
            <numerusform>%Ln more</numerusform>
            <numerusform>%Ln more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::BatchRestoreDialog</name>
    <message numerus="yes">
        <source>Restore %n locks</source>
        <translation>
            <numerusform>Restore %n lock</numerusform>
            <numerusform>Restore %n locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Re&amp;store %n locks</source>
        <translation>
            <numerusform>Re&amp;store %n lock</numerusform>
            <numerusform>Re&amp;store %n locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n releases are unconfirmed.</source>
        <translation>
            <numerusform>%n release is unconfirmed.</numerusform>
            <numerusform>%n releases are unconfirmed.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::CardWords</name>
    <message numerus="yes">
        <source>%n clients refused</source>
        <translation>
            <numerusform>%n client refused</numerusform>
            <numerusform>%n clients refused</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n clients waiting</source>
        <translation>
            <numerusform>%n client waiting</numerusform>
            <numerusform>%n clients waiting</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n holds expired</source>
        <translation>
            <numerusform>%1 of %n hold expired</numerusform>
            <numerusform>%1 of %n holds expired</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n holders</source>
        <translation>
            <numerusform>%n holder</numerusform>
            <numerusform>%n holders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>≥ %n holders</source>
        <translation>
            <numerusform>≥ %n holder</numerusform>
            <numerusform>≥ %n holders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>≥ %n attempts refused</source>
        <translation>
            <numerusform>≥ %n attempt refused</numerusform>
            <numerusform>≥ %n attempts refused</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n locks</source>
        <translation>
            <numerusform>%n lock</numerusform>
            <numerusform>%n locks</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ChecksView</name>
    <message numerus="yes">
        <source>%Ln checks passed</source>
        <translation>
            <numerusform>%Ln check passed</numerusform>
            <numerusform>%Ln checks passed</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Cli</name>
    <message numerus="yes">
        <source>%n locks</source>
        <translation>
            <numerusform>%n lock</numerusform>
            <numerusform>%n locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>left out: %n matching keys that may not be locks (use --possible to include them)</source>
        <translation>
            <numerusform>left out: %n matching key that may not be a lock (use --possible to include it)</numerusform>
            <numerusform>left out: %n matching keys that may not be locks (use --possible to include them)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restore %n locks with their previous values and remaining TTLs? Type yes: </source>
        <translation>
            <numerusform>Restore %n lock with its previous value and remaining TTL? Type yes: </numerusform>
            <numerusform>Restore %n locks with their previous values and remaining TTLs? Type yes: </numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The safety limit is %n locks per action (maximum-locks-per-act).</source>
        <translation>
            <numerusform>The safety limit is %n lock per action (maximum-locks-per-act).</numerusform>
            <numerusform>The safety limit is %n locks per action (maximum-locks-per-act).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>BROKEN: %1 (%2); the preceding %3 rows are intact</source>
        <translation>
            <numerusform>BROKEN: %1 (%2); the preceding %3 row is intact</numerusform>
            <numerusform>BROKEN: %1 (%2); the preceding %3 rows are intact</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 entries</source>
        <translation>
            <numerusform>%1 entry</numerusform>
            <numerusform>%1 entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 rows</source>
        <translation>
            <numerusform>%1 row</numerusform>
            <numerusform>%1 rows</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 entries written to %2</source>
        <translation>
            <numerusform>%1 entry written to %2</numerusform>
            <numerusform>%1 entries written to %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>PAUSED, %1 changes pending (press Space to resume)</source>
        <translation>
            <numerusform>PAUSED, %1 change pending (press Space to resume)</numerusform>
            <numerusform>PAUSED, %1 changes pending (press Space to resume)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Released %1 of %2 locks.</source>
        <translation>
            <numerusform>Released %1 of %2 lock.</numerusform>
            <numerusform>Released %1 of %2 locks.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>VIOLATED in %1 of %2 runs</source>
        <translation>
            <numerusform>VIOLATED in %1 of %2 run</numerusform>
            <numerusform>VIOLATED in %1 of %2 runs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>each value is the mean of %1 interleaved runs, with a 95% confidence interval (Student&apos;s t); seeds start at %2
</source>
        <translation>
            <numerusform>each value is the mean of %1 interleaved run, with a 95% confidence interval (Student&apos;s t); seeds start at %2
</numerusform>
            <numerusform>each value is the mean of %1 interleaved runs, with a 95% confidence interval (Student&apos;s t); seeds start at %2
</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>imported from %1: %2 connections saved, %3 already present, %4 unusable</source>
        <translation>
            <numerusform>imported from %1: %2 connection saved, %3 already present, %4 unusable</numerusform>
            <numerusform>imported from %1: %2 connections saved, %3 already present, %4 unusable</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>complete: %1 of %2 keys scanned, %3 read, in %4</source>
        <translation>
            <numerusform>complete: %1 of %2 key scanned, %3 read, in %4</numerusform>
            <numerusform>complete: %1 of %2 keys scanned, %3 read, in %4</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>only a SAMPLE: %1 of about %2 keys scanned, %3 read, in %4</source>
        <translation>
            <numerusform>only a SAMPLE: %1 of about %2 key scanned, %3 read, in %4</numerusform>
            <numerusform>only a SAMPLE: %1 of about %2 keys scanned, %3 read, in %4</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %2 families declared, no errors</source>
        <translation>
            <numerusform>%1: %2 family declared, no errors</numerusform>
            <numerusform>%1: %2 families declared, no errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>PARTIAL: %1 on this server, and possibly more on other servers; %2 keys scanned in %3</source>
        <translation>
            <numerusform>PARTIAL: %1 on this server, and possibly more on other servers; %2 key scanned in %3</numerusform>
            <numerusform>PARTIAL: %1 on this server, and possibly more on other servers; %2 keys scanned in %3</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>PARTIAL: %1 so far, %2 of about %3 keys scanned</source>
        <translation>
            <numerusform>PARTIAL: %1 so far, %2 of about %3 key scanned</numerusform>
            <numerusform>PARTIAL: %1 so far, %2 of about %3 keys scanned</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, complete: %2 keys scanned in %3</source>
        <translation>
            <numerusform>%1, complete: %2 key scanned in %3</numerusform>
            <numerusform>%1, complete: %2 keys scanned in %3</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 masters up</source>
        <translation>
            <numerusform>%1 of %2 master up</numerusform>
            <numerusform>%1 of %2 masters up</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>fencing blocked %1 stale writes that would otherwise have succeeded
</source>
        <translation>
            <numerusform>fencing blocked %1 stale write that would otherwise have succeeded
</numerusform>
            <numerusform>fencing blocked %1 stale writes that would otherwise have succeeded
</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 events were dropped</source>
        <translation>
            <numerusform>%1 event was dropped</numerusform>
            <numerusform>%1 events were dropped</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>PARTIAL: %1; %2 keys scanned in %3; %4</source>
        <translation>
            <numerusform>PARTIAL: %1; %2 key scanned in %3; %4</numerusform>
            <numerusform>PARTIAL: %1; %2 keys scanned in %3; %4</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n messages were not printed because the output was blocked</source>
        <translation>
            <numerusform>%n message was not printed because the output was blocked</numerusform>
            <numerusform>%n messages were not printed because the output was blocked</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more problems (press p)</source>
        <translation>
            <numerusform>%n more problem (press p)</numerusform>
            <numerusform>%n more problems (press p)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 events recorded in %2 and saved to %3</source>
        <translation>
            <numerusform>%1 event recorded in %2 and saved to %3</numerusform>
            <numerusform>%1 events recorded in %2 and saved to %3</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 was reloaded: %2 lock families declared</source>
        <translation>
            <numerusform>%1 was reloaded: %2 lock family declared</numerusform>
            <numerusform>%1 was reloaded: %2 lock families declared</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Waiters are unknown for %1 of %2 locks because most libraries do not record waiters in Redis. Use the trace command to find them.</source>
        <translation>
            <numerusform>Waiters are unknown for %1 of %2 lock because most libraries do not record waiters in Redis. Use the trace command to find them.</numerusform>
            <numerusform>Waiters are unknown for %1 of %2 locks because most libraries do not record waiters in Redis. Use the trace command to find them.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 more overlaps between holders</source>
        <translation>
            <numerusform>%1 more overlap between holders</numerusform>
            <numerusform>%1 more overlaps between holders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 locks as of %2</source>
        <translation>
            <numerusform>%1 lock as of %2</numerusform>
            <numerusform>%1 locks as of %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %2 sections in %3 s, %4/s
</source>
        <translation>
            <numerusform>%1: %2 section in %3 s, %4/s
</numerusform>
            <numerusform>%1: %2 sections in %3 s, %4/s
</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>warning: %n locks are skipped. %1 To restore such a lock, name its entry without --batch.</source>
        <translation>
            <numerusform>warning: %n lock is skipped. %1 To restore such a lock, name its entry without --batch.</numerusform>
            <numerusform>warning: %n locks are skipped. %1 To restore such a lock, name its entry without --batch.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>left out: %n matching possible locks that are probably data (%1). --possible does not include such keys. To release one, pass its KEY with --any-token</source>
        <translation>
            <numerusform>left out: %n matching possible lock that is probably data (%1). --possible does not include such keys. To release one, pass its KEY with --any-token</numerusform>
            <numerusform>left out: %n matching possible locks that are probably data (%1). --possible does not include such keys. To release one, pass its KEY with --any-token</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Each of %n locks</source>
        <translation>
            <numerusform>%n lock</numerusform>
            <numerusform>Each of %n locks</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::CompareModel</name>
    <message numerus="yes">
        <source>%Ln clients</source>
        <translation>
            <numerusform>%Ln client</numerusform>
            <numerusform>%Ln clients</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln keys</source>
        <translation>
            <numerusform>%Ln key</numerusform>
            <numerusform>%Ln keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln faults</source>
        <translation>
            <numerusform>%Ln fault</numerusform>
            <numerusform>%Ln faults</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln interleaved runs</source>
        <translation>
            <numerusform>%Ln run</numerusform>
            <numerusform>%Ln interleaved runs</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 violations</source>
        <translation>
            <numerusform>%1 violation</numerusform>
            <numerusform>%1 violations</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>violations in %1 of %2 runs</source>
        <translation>
            <numerusform>violations in %1 of %2 run</numerusform>
            <numerusform>violations in %1 of %2 runs</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ComparePage</name>
    <message numerus="yes">
        <source>%Ln runs</source>
        <translation>
            <numerusform>%Ln run</numerusform>
            <numerusform>%Ln runs</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ConnectionStrip</name>
    <message numerus="yes">
        <source>%1 of %2 masters up</source>
        <translation>
            <numerusform>%1 of %2 master up</numerusform>
            <numerusform>%1 of %2 masters up</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ConnectionsDialog</name>
    <message numerus="yes">
        <source>%Ln connections were deleted.</source>
        <translation>
            <numerusform>%Ln connection was deleted.</numerusform>
            <numerusform>%Ln connections were deleted.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln connections were imported.</source>
        <translation>
            <numerusform>%Ln connection was imported.</numerusform>
            <numerusform>%Ln connections were imported.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln connections could not be read and were left unchanged in the file.</source>
        <translation>
            <numerusform>%Ln connection could not be read and was left unchanged in the file.</numerusform>
            <numerusform>%Ln connections could not be read and were left unchanged in the file.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Contention</name>
    <message numerus="yes">
        <source>%n more clients are not shown.</source>
        <translation>
            <numerusform>%n more client is not shown.</numerusform>
            <numerusform>%n more clients are not shown.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The JSON output has %n more groups with waits.</source>
        <translation>
            <numerusform>The JSON output has %n more group with waits.</numerusform>
            <numerusform>The JSON output has %n more groups with waits.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more keys are also slow.</source>
        <translation>
            <numerusform>%n more key is also slow.</numerusform>
            <numerusform>%n more keys are also slow.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more clients are also slow.</source>
        <translation>
            <numerusform>%n more client is also slow.</numerusform>
            <numerusform>%n more clients are also slow.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more connections are also slow.</source>
        <translation>
            <numerusform>%n more connection is also slow.</numerusform>
            <numerusform>%n more connections are also slow.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This table is %n minutes old. Click Diagnose to see the current clients.</source>
        <translation>
            <numerusform>This table is %n minute old. Click Diagnose to see the current clients.</numerusform>
            <numerusform>This table is %n minutes old. Click Diagnose to see the current clients.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This table is %n minutes old.</source>
        <translation>
            <numerusform>This table is %n minute old.</numerusform>
            <numerusform>This table is %n minutes old.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Coverage</name>
    <message numerus="yes">
        <source>%n keys were not read because their names are too long</source>
        <translation>
            <numerusform>%n key was not read because its name is too long</numerusform>
            <numerusform>%n keys were not read because their names are too long</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n keys could not be read; some of them may be locks</source>
        <translation>
            <numerusform>%n key could not be read; it may be a lock</numerusform>
            <numerusform>%n keys could not be read; some of them may be locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the search reached its limit and stopped after reading %n keys</source>
        <translation>
            <numerusform>the search reached its limit and stopped after reading %n key</numerusform>
            <numerusform>the search reached its limit and stopped after reading %n keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more coverage gaps)</source>
        <translation>
            <numerusform>%1 (and %n more coverage gap)</numerusform>
            <numerusform>%1 (and %n more coverage gaps)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n non-empty databases were not scanned</source>
        <translation>
            <numerusform>%n non-empty database was not scanned</numerusform>
            <numerusform>%n non-empty databases were not scanned</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n job queues were not read, including %1</source>
        <translation>
            <numerusform>%n job queue was not read: %1</numerusform>
            <numerusform>%n job queues were not read, including %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n job queues were read only in part, including %1</source>
        <translation>
            <numerusform>%n job queue was read only in part: %1</numerusform>
            <numerusform>%n job queues were read only in part, including %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the server evicted %n keys during the listing; some of them may have been locks</source>
        <translation>
            <numerusform>the server evicted %n key during the listing; it may have been a lock</numerusform>
            <numerusform>the server evicted %n keys during the listing; some of them may have been locks</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::DataSize</name>
    <message numerus="yes">
        <source>%n bytes</source>
        <translation>
            <numerusform>%n byte</numerusform>
            <numerusform>%n bytes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::DeploymentTabBar</name>
    <message numerus="yes">
        <source>%Ln alerts</source>
        <translation>
            <numerusform>%Ln alert</numerusform>
            <numerusform>%Ln alerts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Doctor</name>
    <message numerus="yes">
        <source>, %1 clients disconnected since startup</source>
        <translation>
            <numerusform>, %1 client disconnected since startup</numerusform>
            <numerusform>, %1 clients disconnected since startup</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>, %1 keys evicted since startup</source>
        <translation>
            <numerusform>, %1 key evicted since startup</numerusform>
            <numerusform>, %1 keys evicted since startup</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 entries</source>
        <translation>
            <numerusform>%1 entry</numerusform>
            <numerusform>%1 entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 keys, all scanned</source>
        <translation>
            <numerusform>%1 key, all scanned</numerusform>
            <numerusform>%1 keys, all scanned</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n keys; %1</source>
        <translation>
            <numerusform>%n key; %1</numerusform>
            <numerusform>%n keys; %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 replicas, asynchronous replication</source>
        <translation>
            <numerusform>%1 replica, asynchronous replication</numerusform>
            <numerusform>%1 replicas, asynchronous replication</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>scripts account for %1 of the %2 most recent entries; the slowest took %3 ms</source>
        <translation>
            <numerusform>scripts account for %1 of the %2 most recent entry; the slowest took %3 ms</numerusform>
            <numerusform>scripts account for %1 of the %2 most recent entries; the slowest took %3 ms</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>found %1 locks in %2</source>
        <translation>
            <numerusform>found %1 lock in %2</numerusform>
            <numerusform>found %1 locks in %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 locks have no TTL (%3). Scope: %4</source>
        <translation>
            <numerusform>%1 of %2 lock has no TTL (%3). Scope: %4</numerusform>
            <numerusform>%1 of %2 locks have no TTL (%3). Scope: %4</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::DoctorPage</name>
    <message numerus="yes">
        <source>%Ln things to fix</source>
        <translation>
            <numerusform>%Ln thing to fix</numerusform>
            <numerusform>%Ln things to fix</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ErrorText</name>
    <message numerus="yes">
        <source>the lock changed hands at least %n times during the wait, but other clients were faster; try again, or stop the clients that wait for the lock</source>
        <translation>
            <numerusform>the lock changed hands at least %n time during the wait, but other clients were faster; try again, or stop the clients that wait for the lock</numerusform>
            <numerusform>the lock changed hands at least %n times during the wait, but other clients were faster; try again, or stop the clients that wait for the lock</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Facts</name>
    <message numerus="yes">
        <source>%n bytes</source>
        <translation>
            <numerusform>%n byte</numerusform>
            <numerusform>%n bytes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n elements</source>
        <translation>
            <numerusform>%n element</numerusform>
            <numerusform>%n elements</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n commands failed with %1</source>
        <translation>
            <numerusform>%n command failed with %1</numerusform>
            <numerusform>%n commands failed with %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::FamiliesDialog</name>
    <message numerus="yes">
        <source>Saved. %Ln custom families are active.</source>
        <translation>
            <numerusform>Saved. %Ln custom family is active.</numerusform>
            <numerusform>Saved. %Ln custom families are active.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::FamilyFaults</name>
    <message numerus="yes">
        <source>and %Ln more</source>
        <translation>
            <numerusform>and %Ln more</numerusform>
            <numerusform>and %Ln more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::FamilyPreview</name>
    <message numerus="yes">
        <source>%1 and %Ln more</source>
        <translation>
            <numerusform>%1 and %Ln more</numerusform>
            <numerusform>%1 and %Ln more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %L2 keys scanned</source>
        <translation>
            <numerusform>%L1 of %L2 key scanned</numerusform>
            <numerusform>%L1 of %L2 keys scanned</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::FilterBar</name>
    <message numerus="yes">
        <source>%1 of %Ln locks</source>
        <translation>
            <numerusform>%1 of %Ln lock</numerusform>
            <numerusform>%1 of %Ln locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln locks</source>
        <translation>
            <numerusform>%Ln lock</numerusform>
            <numerusform>%Ln locks</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::FindLocksDialog</name>
    <message numerus="yes">
        <source>%L1 of %L2 keys scanned, %L3 read</source>
        <translation>
            <numerusform>%L1 of %L2 key scanned, %L3 read</numerusform>
            <numerusform>%L1 of %L2 keys scanned, %L3 read</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: library %2, %3 locks seen, confidence %4</source>
        <translation>
            <numerusform>%1: library %2, %3 lock seen, confidence %4</numerusform>
            <numerusform>%1: library %2, %3 locks seen, confidence %4</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln groups would no longer be watched: %1</source>
        <translation>
            <numerusform>%Ln group would no longer be watched: %1</numerusform>
            <numerusform>%Ln groups would no longer be watched: %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ForceReleaseDialog</name>
    <message numerus="yes">
        <source>The safety limit is %n locks per action. You can change it in Preferences.</source>
        <translation>
            <numerusform>The safety limit is %n lock per action. You can change it in Preferences.</numerusform>
            <numerusform>The safety limit is %n locks per action. You can change it in Preferences.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Next %n locks…</source>
        <translation>
            <numerusform>Next %n lock…</numerusform>
            <numerusform>Next %n locks…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Force-release %1 locks</source>
        <translation>
            <numerusform>&amp;Force-release %1 lock</numerusform>
            <numerusform>&amp;Force-release %1 locks</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::GroupRows</name>
    <message numerus="yes">
        <source>%Ln holders</source>
        <translation>
            <numerusform>%Ln holder</numerusform>
            <numerusform>%Ln holders</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln locks</source>
        <translation>
            <numerusform>%Ln lock</numerusform>
            <numerusform>%Ln locks</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::HeldLocksQuestion</name>
    <message numerus="yes">
        <source>and %Ln more</source>
        <translation>
            <numerusform>and %Ln more</numerusform>
            <numerusform>and %Ln more</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>You still hold %Ln locks:</source>
        <translation>
            <numerusform>You still hold %Ln lock:</numerusform>
            <numerusform>You still hold %Ln locks:</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::History</name>
    <message numerus="yes">
        <source>the file is missing; it previously contained %1 rows</source>
        <translation>
            <numerusform>the file is missing; it previously contained %1 row</numerusform>
            <numerusform>the file is missing; it previously contained %1 rows</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the rows after row %1 were removed; the log previously had %2 rows</source>
        <translation>
            <numerusform>the rows after row %1 were removed; the log previously had %2 row</numerusform>
            <numerusform>the rows after row %1 were removed; the log previously had %2 rows</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::HoldsPanel</name>
    <message numerus="yes">
        <source>%Ln rows</source>
        <translation>
            <numerusform>%Ln row</numerusform>
            <numerusform>%Ln rows</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Impact</name>
    <message numerus="yes">
        <source>None of the %1 open connections appears to belong to this holder. This does not prove that the holder is gone.</source>
        <translation>
            <numerusform>The %1 open connection does not appear to belong to this holder. This does not prove that the holder is gone.</numerusform>
            <numerusform>None of the %1 open connections appears to belong to this holder. This does not prove that the holder is gone.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ImportDialog</name>
    <message numerus="yes">
        <source>&amp;Import %Ln connections</source>
        <translation>
            <numerusform>&amp;Import %Ln connection</numerusform>
            <numerusform>&amp;Import %Ln connections</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This file was exported from %1 and contains %Ln connections.</source>
        <translation>
            <numerusform>This file was exported from %1 and contains %Ln connection.</numerusform>
            <numerusform>This file was exported from %1 and contains %Ln connections.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::IncidentCard</name>
    <message numerus="yes">
        <source>%n holders</source>
        <translation>
            <numerusform>%n holder</numerusform>
            <numerusform>%n holders</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::IncidentTimeline</name>
    <message numerus="yes">
        <source>at least %Ln locks</source>
        <translation>
            <numerusform>at least %Ln lock</numerusform>
            <numerusform>at least %Ln locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln locks</source>
        <translation>
            <numerusform>%Ln lock</numerusform>
            <numerusform>%Ln locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Other clients acquired at least %Ln of these locks.</source>
        <translation>
            <numerusform>Another client acquired at least %Ln of these locks.</numerusform>
            <numerusform>Other clients acquired at least %Ln of these locks.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>At least %Ln locks</source>
        <translation>
            <numerusform>At least %Ln lock</numerusform>
            <numerusform>At least %Ln locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The alert “%1” fired for %Ln locks.</source>
        <translation>
            <numerusform>The alert “%1” fired for %Ln lock.</numerusform>
            <numerusform>The alert “%1” fired for %Ln locks.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln events are omitted. The Audit page lists every action.</source>
        <translation>
            <numerusform>%Ln event is omitted. The Audit page lists every action.</numerusform>
            <numerusform>%Ln events are omitted. The Audit page lists every action.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::KeyField</name>
    <message numerus="yes">
        <source>%Ln locks match this truncated name. Type the full key.</source>
        <translation>
            <numerusform>%Ln lock matches this truncated name. Type the full key.</numerusform>
            <numerusform>%Ln locks match this truncated name. Type the full key.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>An existing key has this display name (%Ln bytes).</source>
        <translation>
            <numerusform>An existing key has this display name (%Ln byte).</numerusform>
            <numerusform>An existing key has this display name (%Ln bytes).</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::LabSetup</name>
    <message numerus="yes">
        <source>Sandbox: %Ln masters</source>
        <translation>
            <numerusform>Sandbox: %Ln master</numerusform>
            <numerusform>Sandbox: %Ln masters</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::LanesView</name>
    <message numerus="yes">
        <source>%1 of %2 clients</source>
        <translation>
            <numerusform>%1 of %2 client</numerusform>
            <numerusform>%1 of %2 clients</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln clients, time range %1 to %2</source>
        <translation>
            <numerusform>%Ln client, time range %1 to %2</numerusform>
            <numerusform>%Ln clients, time range %1 to %2</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ListStatus</name>
    <message numerus="yes">
        <source>Incomplete: %Ln keys are unreadable</source>
        <translation>
            <numerusform>Incomplete: %Ln key is unreadable</numerusform>
            <numerusform>Incomplete: %Ln keys are unreadable</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Incomplete: %Ln databases are not scanned</source>
        <translation>
            <numerusform>Incomplete: %Ln database is not scanned</numerusform>
            <numerusform>Incomplete: %Ln databases are not scanned</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Monitor</name>
    <message numerus="yes">
        <source>leader, %n standbys</source>
        <translation>
            <numerusform>leader, %n standby</numerusform>
            <numerusform>leader, %n standbys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n problems found.</source>
        <translation>
            <numerusform>%n problem found.</numerusform>
            <numerusform>%n problems found.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n findings are worth checking.</source>
        <translation>
            <numerusform>%n finding is worth checking.</numerusform>
            <numerusform>%n findings are worth checking.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Omissions</name>
    <message numerus="yes">
        <source>%n keys may be locks</source>
        <translation>
            <numerusform>%n key may be a lock</numerusform>
            <numerusform>%n keys may be locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (%n keys)</source>
        <translation>
            <numerusform>%1 (%n key)</numerusform>
            <numerusform>%1 (%n keys)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n keys could not be read and may include locks: %1. To grant this user the missing permission, run ACL SETUSER %2 &apos;%3&apos;</source>
        <translation>
            <numerusform>%n key could not be read and may be a lock: %1. To grant this user the missing permission, run ACL SETUSER %2 &apos;%3&apos;</numerusform>
            <numerusform>%n keys could not be read and may include locks: %1. To grant this user the missing permission, run ACL SETUSER %2 &apos;%3&apos;</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n non-empty databases were not scanned: %1. Select them with --db</source>
        <translation>
            <numerusform>%n non-empty database was not scanned: %1. Select it with --db</numerusform>
            <numerusform>%n non-empty databases were not scanned: %1. Select them with --db</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n keys were skipped based on sampling</source>
        <translation>
            <numerusform>%n key was skipped based on sampling</numerusform>
            <numerusform>%n keys were skipped based on sampling</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n non-empty databases were not scanned: %1. Select them in “Databases to watch”</source>
        <translation>
            <numerusform>%n non-empty database was not scanned: %1. Select it in “Databases to watch”</numerusform>
            <numerusform>%n non-empty databases were not scanned: %1. Select them in “Databases to watch”</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n matching keys are not locks</source>
        <translation>
            <numerusform>%n matching key is not a lock</numerusform>
            <numerusform>%n matching keys are not locks</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::PageBar</name>
    <message numerus="yes">
        <source>%Ln alerts</source>
        <translation>
            <numerusform>%Ln alert</numerusform>
            <numerusform>%Ln alerts</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::PointerGuard</name>
    <message numerus="yes">
        <source>%Ln new locks are not shown yet</source>
        <translation>
            <numerusform>%Ln new lock is not shown yet</numerusform>
            <numerusform>%Ln new locks are not shown yet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>At least %Ln new locks are not shown yet</source>
        <translation>
            <numerusform>At least %Ln new lock is not shown yet</numerusform>
            <numerusform>At least %Ln new locks are not shown yet</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::PossibleSection</name>
    <message numerus="yes">
        <source>%Ln possible locks</source>
        <comment>keys</comment>
        <translation>
            <numerusform>%Ln possible lock</numerusform>
            <numerusform>%Ln possible locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln shown</source>
        <comment>keys</comment>
        <translation>
            <numerusform>%Ln shown</numerusform>
            <numerusform>%Ln shown</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ReleaseHeading</name>
    <message numerus="yes">
        <source>%Ln locks have a new holder and are skipped</source>
        <translation>
            <numerusform>%Ln lock has a new holder and is skipped</numerusform>
            <numerusform>%Ln locks have a new holder and are skipped</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln locks</source>
        <translation>
            <numerusform>%Ln lock</numerusform>
            <numerusform>%Ln locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Checked: %L1 of %Ln locks</source>
        <translation>
            <numerusform>Checked: %L1 of %Ln lock</numerusform>
            <numerusform>Checked: %L1 of %Ln locks</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ReleaseListModel</name>
    <message numerus="yes">
        <source>%1 (%Ln locks)</source>
        <translation>
            <numerusform>%1 (%Ln lock)</numerusform>
            <numerusform>%1 (%Ln locks)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ReleaseMessage</name>
    <message numerus="yes">
        <source>%Ln locks</source>
        <translation>
            <numerusform>%Ln lock</numerusform>
            <numerusform>%Ln locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Restored %Ln locks. Not restored: %1.</source>
        <translation>
            <numerusform>Restored %Ln lock. Not restored: %1.</numerusform>
            <numerusform>Restored %Ln locks. Not restored: %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ReleaseSelection</name>
    <message numerus="yes">
        <source>%n more locks have an unknown age and may also match: %1</source>
        <translation>
            <numerusform>%n more lock has an unknown age and may also match: %1</numerusform>
            <numerusform>%n more locks have an unknown age and may also match: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n locks were skipped because their age could not be verified (%1): %2</source>
        <translation>
            <numerusform>%n lock was skipped because its age could not be verified (%1): %2</numerusform>
            <numerusform>%n locks were skipped because their age could not be verified (%1): %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n keys were skipped because only a random value and a TTL suggest a lock, and sessions look the same: %1. To include such keys, add --possible, or select them by a pattern with a literal start, by key or by holder</source>
        <translation>
            <numerusform>%n key was skipped because only a random value and a TTL suggest a lock, and sessions look the same: %1. To include such keys, add --possible, or select them by a pattern with a literal start, by key or by holder</numerusform>
            <numerusform>%n keys were skipped because only a random value and a TTL suggest a lock, and sessions look the same: %1. To include such keys, add --possible, or select them by a pattern with a literal start, by key or by holder</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::RestoreBatch</name>
    <message numerus="yes">
        <source>Restored %1 of %2 locks.</source>
        <translation>
            <numerusform>Restored %1 of %2 lock.</numerusform>
            <numerusform>Restored %1 of %2 locks.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The outcome of %n restores is unknown.</source>
        <translation>
            <numerusform>The outcome of %n restore is unknown.</numerusform>
            <numerusform>The outcome of %n restores is unknown.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n restores were not sent.</source>
        <translation>
            <numerusform>%n restore was not sent.</numerusform>
            <numerusform>%n restores were not sent.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::RunView</name>
    <message numerus="yes">
        <source>%1 sections</source>
        <translation>
            <numerusform>%1 section</numerusform>
            <numerusform>%1 sections</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Fencing blocked %1 stale writes.</source>
        <translation>
            <numerusform>Fencing blocked %1 stale write.</numerusform>
            <numerusform>Fencing blocked %1 stale writes.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Scan</name>
    <message numerus="yes">
        <source>scanned on %1 replicas (worst lag: %2)</source>
        <translation>
            <numerusform>scanned on %1 replica (worst lag: %2)</numerusform>
            <numerusform>scanned on %1 replicas (worst lag: %2)</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::SentActsQuestion</name>
    <message numerus="yes">
        <source>Actions on %Ln locks are still in progress:</source>
        <translation>
            <numerusform>An action on %Ln lock is still in progress:</numerusform>
            <numerusform>Actions on %Ln locks are still in progress:</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ServerPage</name>
    <message numerus="yes">
        <source>Last %n minutes</source>
        <translation>
            <numerusform>Last %n minute</numerusform>
            <numerusform>Last %n minutes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>complete: %1 locks, last scan finished %2 ago</source>
        <translation>
            <numerusform>complete: %1 lock, last scan finished %2 ago</numerusform>
            <numerusform>complete: %1 locks, last scan finished %2 ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>partial: %1 locks so far</source>
        <translation>
            <numerusform>partial: %1 lock so far</numerusform>
            <numerusform>partial: %1 locks so far</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 keys</source>
        <translation>
            <numerusform>%1 of %2 key</numerusform>
            <numerusform>%1 of %2 keys</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::SilencesDialog</name>
    <message numerus="yes">
        <source>%Ln hours</source>
        <translation>
            <numerusform>%Ln hour</numerusform>
            <numerusform>%Ln hours</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln days</source>
        <translation>
            <numerusform>%Ln day</numerusform>
            <numerusform>%Ln days</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::StatusItem</name>
    <message numerus="yes">
        <source>%1 of about %2 keys scanned</source>
        <translation>
            <numerusform>%1 of about %2 key scanned</numerusform>
            <numerusform>%1 of about %2 keys scanned</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 keys scanned</source>
        <translation>
            <numerusform>%1 key scanned</numerusform>
            <numerusform>%1 keys scanned</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 databases skipped</source>
        <translation>
            <numerusform>%1 database skipped</numerusform>
            <numerusform>%1 databases skipped</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Paused · %Ln changes pending</source>
        <translation>
            <numerusform>Paused · %Ln change pending</numerusform>
            <numerusform>Paused · %Ln changes pending</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Story</name>
    <message numerus="yes">
        <source>The history has %Ln holds.</source>
        <translation>
            <numerusform>The history has %Ln hold.</numerusform>
            <numerusform>The history has %Ln holds.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln holds expired.</source>
        <translation>
            <numerusform>%Ln hold expired.</numerusform>
            <numerusform>%Ln holds expired.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Stress</name>
    <message numerus="yes">
        <source>%1: no such node; there are %2 servers, numbered from node=0</source>
        <translation>
            <numerusform>%1: no such node; there is %2 server, numbered from node=0</numerusform>
            <numerusform>%1: no such node; there are %2 servers, numbered from node=0</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>No violations in %1 critical sections.</source>
        <translation>
            <numerusform>No violations in %1 critical section.</numerusform>
            <numerusform>No violations in %1 critical sections.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 lost before release, %2 held past the TTL (by up to %3 ms), %4 renewals</source>
        <translation>
            <numerusform>%1 lost before release, %2 held past the TTL (by up to %3 ms), %4 renewal</numerusform>
            <numerusform>%1 lost before release, %2 held past the TTL (by up to %3 ms), %4 renewals</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Jain&apos;s index %1, longest wait %2 ms, %3 clients never acquired a lock</source>
        <translation>
            <numerusform>Jain&apos;s index %1, longest wait %2 ms, %3 client never acquired a lock</numerusform>
            <numerusform>Jain&apos;s index %1, longest wait %2 ms, %3 clients never acquired a lock</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 clients</source>
        <translation>
            <numerusform>%1 client</numerusform>
            <numerusform>%1 clients</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 keys</source>
        <translation>
            <numerusform>%1 key</numerusform>
            <numerusform>%1 keys</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The run stalled: %n locks were never acquired again, and clients waited up to %1 for them.</source>
        <translation>
            <numerusform>The run stalled: %n lock was never acquired again, and clients waited up to %1 for it.</numerusform>
            <numerusform>The run stalled: %n locks were never acquired again, and clients waited up to %1 for them.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 writes succeeded, %2 blocked by fencing, %3 updates lost</source>
        <translation>
            <numerusform>%1 writes succeeded, %2 blocked by fencing, %3 update lost</numerusform>
            <numerusform>%1 writes succeeded, %2 blocked by fencing, %3 updates lost</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 passed: no violations in %2 critical sections.</source>
        <translation>
            <numerusform>%1 passed: no violations in %2 critical section.</numerusform>
            <numerusform>%1 passed: no violations in %2 critical sections.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::StressLab</name>
    <message numerus="yes">
        <source>%Ln overlaps</source>
        <translation>
            <numerusform>%Ln overlap</numerusform>
            <numerusform>%Ln overlaps</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln lost updates</source>
        <translation>
            <numerusform>%Ln lost update</numerusform>
            <numerusform>%Ln lost updates</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln stale writes</source>
        <translation>
            <numerusform>%Ln stale write</numerusform>
            <numerusform>%Ln stale writes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln orphans</source>
        <translation>
            <numerusform>%Ln orphan</numerusform>
            <numerusform>%Ln orphans</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln deletions of another client&apos;s lock</source>
        <translation>
            <numerusform>%Ln deletion of another client&apos;s lock</numerusform>
            <numerusform>%Ln deletions of another client&apos;s lock</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln renewals of another client&apos;s lock</source>
        <translation>
            <numerusform>%Ln renewal of another client&apos;s lock</numerusform>
            <numerusform>%Ln renewals of another client&apos;s lock</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln fencing token regressions</source>
        <translation>
            <numerusform>%Ln fencing token regression</numerusform>
            <numerusform>%Ln fencing token regressions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::TableControl</name>
    <message numerus="yes">
        <source>%Ln keys are no longer treated as locks. To undo this, choose Mark as › Remove mark.</source>
        <translation>
            <numerusform>%Ln key is no longer treated as a lock. To undo this, choose Mark as › Remove mark.</numerusform>
            <numerusform>%Ln keys are no longer treated as locks. To undo this, choose Mark as › Remove mark.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Timeline</name>
    <message numerus="yes">
        <source>at least %n locks like %1</source>
        <translation>
            <numerusform>at least %n lock like %1</numerusform>
            <numerusform>at least %n locks like %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n locks, including %1</source>
        <translation>
            <numerusform>%n lock, including %1</numerusform>
            <numerusform>%n locks, including %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Trace</name>
    <message numerus="yes">
        <source>%n lines were skipped because they are not MONITOR output</source>
        <translation>
            <numerusform>%n line was skipped because it is not MONITOR output</numerusform>
            <numerusform>%n lines were skipped because they are not MONITOR output</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n held locks without activity</source>
        <translation>
            <numerusform>%n held lock without activity</numerusform>
            <numerusform>%n held locks without activity</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n free locks</source>
        <translation>
            <numerusform>%n free lock</numerusform>
            <numerusform>%n free locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more problems are in the JSON output.</source>
        <translation>
            <numerusform>%n more problem is in the JSON output.</numerusform>
            <numerusform>%n more problems are in the JSON output.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::TracePanel</name>
    <message numerus="yes">
        <source>The Locks page lists %n more problems that this trace does not show.</source>
        <translation>
            <numerusform>The Locks page lists %n more problem that this trace does not show.</numerusform>
            <numerusform>The Locks page lists %n more problems that this trace does not show.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::UnknownAge</name>
    <message numerus="yes">
        <source>%n more locks have an unknown age and may also match.</source>
        <translation>
            <numerusform>%n more lock has an unknown age and may also match.</numerusform>
            <numerusform>%n more locks have an unknown age and may also match.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more locks have an unknown age and may also match</source>
        <translation>
            <numerusform>%n more lock has an unknown age and may also match</numerusform>
            <numerusform>%n more locks have an unknown age and may also match</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ValueViewer</name>
    <message numerus="yes">
        <source>%1, %2 bytes</source>
        <translation>
            <numerusform>%1, %2 byte</numerusform>
            <numerusform>%1, %2 bytes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 elements</source>
        <translation>
            <numerusform>%1 of %2 element</numerusform>
            <numerusform>%1 of %2 elements</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Watch</name>
    <message numerus="yes">
        <source>%n locks</source>
        <translation>
            <numerusform>%n lock</numerusform>
            <numerusform>%n locks</numerusform>
        </translation>
    </message>
</context>
</TS>
