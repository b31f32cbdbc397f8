// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/actshell.h"

#include "base/text/shellword.h"
#include "families/familyregistry.h"
#include "operations/model/actanswer.h"
#include "operations/release/acttext.h"

namespace lockscope {

namespace {

QString redisCli(const QString& node, int database)
{
    QString text = QStringLiteral("redis-cli");
    const qsizetype colon = node.lastIndexOf(QLatin1Char(':'));
    if (node.startsWith(QLatin1Char('/')))
        text += QStringLiteral(" -s ") + shellWord(node.toUtf8());
    else if (colon > 0)
        text += QStringLiteral(" -h %1 -p %2")
                    .arg(shellWord(node.left(colon).remove(QLatin1Char('[')).remove(QLatin1Char(']')).toUtf8()),
                        node.mid(colon + 1));
    return database > 0 ? text + QStringLiteral(" -n %1").arg(database) : text;
}

} // namespace

QString actShellCommand(const ForceReleaseTarget& target, const QString& node)
{
    const QString start = redisCli(node, target.place.database);
    if (target.act == LockAct::KillConnection)
        return start
            + QStringLiteral(" CLIENT KILL ID %1 ADDR %2").arg(target.clientId).arg(shellWord(target.clientAddress));
    // A pipe into redis-cli cannot compare the token, so the transaction is shown as a comment.
    if (target.withoutScript)
        return QStringLiteral("# ") + actCommands({ target }).replace(QLatin1Char('\n'), QStringLiteral("\n# "));
    const ActCall call = actCall(actingFamily(FamilyRegistry::instance(), target.family), target);
    QStringList words { QString::number(call.keys.size()) };
    for (const QByteArray& word : call.keys + call.arguments)
        words += shellWord(word);
    // The script itself is full of quotes: a here-document needs none.
    QString script = QString::fromUtf8(call.source);
    if (!script.endsWith(QLatin1Char('\n')))
        script += QLatin1Char('\n');
    return start + QStringLiteral(" EVAL \"$(cat <<'LUA'\n") + script + QStringLiteral("LUA\n)\" ")
        + words.join(QLatin1Char(' '));
}

} // namespace lockscope
