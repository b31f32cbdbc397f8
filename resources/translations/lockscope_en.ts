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
</context>
<context>
    <name>lockscope::AlertControl</name>
    <message numerus="yes">
        <source>%Ln alerts. Click for details and suggested actions.</source>
        <translation>
            <numerusform>%Ln alert. Click for details and suggested actions.</numerusform>
            <numerusform>%Ln alerts. Click for details and suggested actions.</numerusform>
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
        <source>%1, and %n more locks are affected</source>
        <translation>
            <numerusform>%1, and %n more lock is affected</numerusform>
            <numerusform>%1, and %n more locks are affected</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::AlertsPanel</name>
    <message numerus="yes">
        <source>%Ln waiting</source>
        <translation>
            <numerusform>%Ln waiting</numerusform>
            <numerusform>%Ln waiting</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln alerts</source>
        <translation>
            <numerusform>%Ln alert</numerusform>
            <numerusform>%Ln alerts</numerusform>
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
    <name>lockscope::AuditWindow</name>
    <message numerus="yes">
        <source>%Ln entries</source>
        <translation>
            <numerusform>%Ln entry</numerusform>
            <numerusform>%Ln entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln entries were written.</source>
        <translation>
            <numerusform>%Ln entry was written.</numerusform>
            <numerusform>%Ln entries were written.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The chain is intact: %Ln entries.</source>
        <translation>
            <numerusform>The chain is intact: %Ln entry.</numerusform>
            <numerusform>The chain is intact: %Ln entries.</numerusform>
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
    <name>lockscope::CompletenessStrip</name>
    <message numerus="yes">
        <source>Paused · %Ln changes pending</source>
        <translation>
            <numerusform>Paused · %Ln change pending</numerusform>
            <numerusform>Paused · %Ln changes pending</numerusform>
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
        <source>%Ln vulnerabilities. Upgrade to a newer branch.</source>
        <translation>
            <numerusform>%Ln vulnerability. Upgrade to a newer branch.</numerusform>
            <numerusform>%Ln vulnerabilities. Upgrade to a newer branch.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln vulnerabilities. Upgrade to %1 or later.</source>
        <translation>
            <numerusform>%Ln vulnerability. Upgrade to %1 or later.</numerusform>
            <numerusform>%Ln vulnerabilities. Upgrade to %1 or later.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::FamiliesDialog</name>
    <message numerus="yes">
        <source>Saved. %Ln of your families are active.</source>
        <translation>
            <numerusform>Saved. %Ln of your families is active.</numerusform>
            <numerusform>Saved. %Ln of your families are active.</numerusform>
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
    <message numerus="yes">
        <source>%1 of %Ln rows</source>
        <translation>
            <numerusform>%1 of %Ln row</numerusform>
            <numerusform>%1 of %Ln rows</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln possibly stuck</source>
        <comment>locks</comment>
        <translation>
            <numerusform>%Ln possibly stuck</numerusform>
            <numerusform>%Ln possibly stuck</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln possible locks</source>
        <comment>keys</comment>
        <translation>
            <numerusform>%Ln possible lock</numerusform>
            <numerusform>%Ln possible locks</numerusform>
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
</context>
<context>
    <name>lockscope::GroupsPanel</name>
    <message numerus="yes">
        <source>%Ln other groups</source>
        <translation>
            <numerusform>%Ln other group</numerusform>
            <numerusform>%Ln other groups</numerusform>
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
        <source>%Ln without a readable holder</source>
        <translation>
            <numerusform>%Ln without a readable holder</numerusform>
            <numerusform>%Ln without a readable holder</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln without a prefix</source>
        <translation>
            <numerusform>%Ln without a prefix</numerusform>
            <numerusform>%Ln without a prefix</numerusform>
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
    <name>lockscope::HistoryPage</name>
    <message numerus="yes">
        <source>%Ln rows</source>
        <translation>
            <numerusform>%Ln row</numerusform>
            <numerusform>%Ln rows</numerusform>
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
    <name>lockscope::JumpDialog</name>
    <message numerus="yes">
        <source>%Ln locks held by this holder</source>
        <translation>
            <numerusform>%Ln lock held by this holder</numerusform>
            <numerusform>%Ln locks held by this holder</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::KeyField</name>
    <message numerus="yes">
        <source>Interpreted as the existing key with this display name (%Ln bytes).</source>
        <translation>
            <numerusform>Interpreted as the existing key with this display name (%Ln byte).</numerusform>
            <numerusform>Interpreted as the existing key with this display name (%Ln bytes).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln locks match this truncated name. Type the full key.</source>
        <translation>
            <numerusform>%Ln lock matches this truncated name. Type the full key.</numerusform>
            <numerusform>%Ln locks match this truncated name. Type the full key.</numerusform>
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
        <source>%Ln clients, %1 to %2</source>
        <translation>
            <numerusform>%Ln client, %1 to %2</numerusform>
            <numerusform>%Ln clients, %1 to %2</numerusform>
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
        <source>%n databases with keys were not scanned: %1. Select them with --db</source>
        <translation>
            <numerusform>%n database with keys was not scanned: %1. Select it with --db</numerusform>
            <numerusform>%n databases with keys were not scanned: %1. Select them with --db</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n keys were skipped because a sample of similar keys contained no locks</source>
        <translation>
            <numerusform>%n key was skipped because a sample of similar keys contained no locks</numerusform>
            <numerusform>%n keys were skipped because a sample of similar keys contained no locks</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n keys could not be read and may include locks: %1. To grant this user the missing permission, run ACL SETUSER %2 &apos;%3&apos;</source>
        <translation>
            <numerusform>%n key could not be read and may be a lock: %1. To grant this user the missing permission, run ACL SETUSER %2 &apos;%3&apos;</numerusform>
            <numerusform>%n keys could not be read and may include locks: %1. To grant this user the missing permission, run ACL SETUSER %2 &apos;%3&apos;</numerusform>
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
        <source>At most %Ln locks can be selected at a time.</source>
        <translation>
            <numerusform>At most %Ln lock can be selected at a time.</numerusform>
            <numerusform>At most %Ln locks can be selected at a time.</numerusform>
        </translation>
    </message>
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
        <source>up to %Ln waiting</source>
        <translation>
            <numerusform>up to %Ln waiting</numerusform>
            <numerusform>up to %Ln waiting</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::UndoOffer</name>
    <message numerus="yes">
        <source>%Ln locks</source>
        <translation>
            <numerusform>%Ln lock</numerusform>
            <numerusform>%Ln locks</numerusform>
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
