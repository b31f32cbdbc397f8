// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/rights.h"

#include "families/familyregistry.h"
#include "operations/inspect/rightsneeded.h"
#include "watch/listening/notifyflags.h"

namespace lockscope {

namespace {

constexpr const char* anyKey = "lock:lockscope-doctor";

void addOfFamily(QList<Words>& commands, const LockFamily& family, const QByteArray& key)
{
    for (const Words& command : commandsNeeded(family, LockAct::Release, key)) {
        if (!commands.contains(command))
            commands.append(command);
    }
}

} // namespace

Words dryRun(const NodeAnswers& node, const Words& command)
{
    const Result<KeptReply>& user = node.answer(whoAmICommand());
    return user ? Words { "ACL", "DRYRUN", user->bytes } + command : Words();
}

QByteArray keyOf(const NodeAnswers& node)
{
    const QList<QByteArray>& globs = node.scope().matches;
    return globs.isEmpty() ? QByteArray(anyKey) : exampleOf(globs.first());
}

Words subscribeCommand(const NodeAnswers& node)
{
    const QByteArray space = QByteArray::number(node.spec().database) + "__:";
    const QList<QByteArray>& globs = node.scope().matches;
    const QByteArray flags = node.setting("notify-keyspace-events").value.value_or("");
    if (chooseChannels(globs, flags) == EventChannels::Keyevent)
        return { "SUBSCRIBE", "__keyevent@" + space + "del" };
    return { "PSUBSCRIBE", "__keyspace@" + space + globs.value(0, "*") };
}

QByteArray exampleOf(const QByteArray& glob)
{
    QByteArray key;
    for (qsizetype i = 0; i < glob.size(); ++i) {
        const char letter = glob.at(i);
        if (letter == '\\' && i + 1 < glob.size()) {
            key += glob.at(++i);
        } else if (letter == '[') {
            const qsizetype end = glob.indexOf(']', i);
            key += i + 1 < glob.size() ? glob.at(i + 1) : 'x';
            i = end < 0 ? glob.size() : end;
        } else {
            key += letter == '*' || letter == '?' ? 'x' : letter;
        }
    }
    return key;
}

QList<Words> observerCommands(const NodeAnswers& node)
{
    const QByteArray key = keyOf(node);
    return { { "SCAN", "0" }, { "TYPE", key }, { "PTTL", key }, { "STRLEN", key }, { "GETRANGE", key, "0", "1" },
        { "HLEN", key }, { "HSCAN", key, "0" }, { "HMGET", key, "f" }, { "SCARD", key }, { "SSCAN", key, "0" },
        { "ZCARD", key }, { "ZRANGE", key, "0", "1" }, { "LLEN", key }, { "LRANGE", key, "0", "1" },
        { "OBJECT", "IDLETIME", key }, { "MEMORY", "USAGE", key }, { "INFO" }, { "DBSIZE" }, { "TIME" },
        { "CONFIG", "GET", "notify-keyspace-events" }, { "CLIENT", "LIST" },
        { "SCRIPT", "EXISTS", QByteArray(40, '0') }, { "PUBSUB", "NUMSUB", "c" }, subscribeCommand(node) };
}

QList<Words> optionalCommands(const NodeAnswers& node)
{
    return { { "CLIENT", "NO-TOUCH", "ON" }, { "OBJECT", "REFCOUNT", keyOf(node) } };
}

QList<Words> operatorCommands(const NodeAnswers& node)
{
    const FamilyRegistry& registry = *node.scope().registry;
    const QByteArray key = keyOf(node);
    QList<Words> commands { { "SET", key, "v", "NX", "PX", "1" }, { "PEXPIRE", key, "1" } };
    addOfFamily(commands, registry.family(registry.byName("plain")), key);
    const QList<FamilyFingerprint> known = registry.fingerprints();
    const Result<KeptReply>& exists = node.answer(fingerprintCommand(registry));
    for (qsizetype i = 0; exists && i < known.size(); ++i) {
        if (exists->at(size_t(i)).toInteger() == 1)
            addOfFamily(commands, registry.family(known.at(i).family), key);
    }
    return commands;
}

} // namespace lockscope
