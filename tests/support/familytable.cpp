// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/familytable.h"
#include "families/librarysection.h"

#include "families/familyregistry.h"
#include "families/model/ownlockrule.h"

namespace lockscope {

namespace {

constexpr const char* head = R"(# Lock families

This table lists the supported lock libraries, how they store locks in Redis, and how holders react to a force-release.
The build target `update_families` generates this file.

The [tests](../docs/testing.md#real-libraries) run Redisson 3.52.0 and 4.9.0 (except its latch), Spring Integration 7.2.1, ShedLock 7.10.1, redsync 4.18.2, rueidislock 1.0.80, BullMQ 6.9.14 for Node.js, Huey 3.6.3, redis-py 8.1.0 and 8.2.1, dogpile.cache 1.5.0, RedBeat 2.4.2 and celery-once 3.0.1, as well as Debian's versions of redis-py, dogpile.cache, Symfony and Laravel. Other libraries and versions are described from their source code, and are tested only with imitations of their keys.

The last column says what [`acquire`](../docs/reference/command-line.md#lock-formats) does once it knows that a key belongs to the family. In the tests, Redisson's locks, Spring Integration, ShedLock, redsync, rueidislock, dogpile.cache and Symfony stay out of such a lock, raise no error, and proceed after its release. Lockscope refuses the locks of BullMQ and Huey, and Redisson's permits and faster multi-lock. Redisson's plain semaphore always counts as held.

| Family | Libraries | Keys | Token | Lease and renewal | After a force-release | `acquire` |
|---|---|---|---|---|---|---|
)";

/// A token may be declared by an expression with bars in it, which divide cells.
QByteArray cell(QByteArray text) { return ' ' + text.replace('|', "\\|") + " |"; }

const char* acquireResult(const LockFamily& family)
{
    const OwnLockRule rule = family.ownLockRule({});
    if (rule.obstacle)
        return "refuses";
    if (rule.format)
        return "writes the library's format";
    return rule.doubt ? "writes a string, and warns" : "writes a string";
}

constexpr const char* libraryHead = R"(
## Library knowledge

[Diagnoses](../docs/reference/families-file.md#library-knowledge) also use the `[library]` sections of
[`shipped.conf`](families/shipped.conf).

| Section | Source code that was read | Job records | Setting for the TTL |
|---|---|---|---|
)";

QByteArray libraryTable()
{
    QByteArray text = libraryHead;
    for (const LibrarySection& section : shippedLibrarySections()) {
        const LibraryHabits& habits = section.habits;
        if (!section.source.isEmpty() || !habits.ttlSetting.isEmpty()) {
            text += "|" + cell('`' + section.name + '`') + cell(section.source) + cell(habits.jobs ? "yes" : "no")
                + cell(habits.ttlSetting.toUtf8().replace('$', "\\$")) + '\n';
        }
    }
    return text;
}

} // namespace

QByteArray familyTable()
{
    QByteArray text = head;
    const FamilyRegistry& registry = FamilyRegistry::instance();
    for (const QByteArray& name : registry.names()) {
        const LockFamily& family = registry.family(registry.byName(name));
        const FamilyFacts facts = family.facts();
        const QByteArray danger = *facts.danger ? QByteArray(". ") + facts.danger : QByteArray();
        text += "|" + cell('`' + name + '`') + cell(facts.libraries) + cell(facts.keys) + cell(facts.token)
            + cell(facts.renewal) + cell(facts.afterwards + danger) + cell(acquireResult(family)) + '\n';
    }
    return text + libraryTable();
}

} // namespace lockscope
