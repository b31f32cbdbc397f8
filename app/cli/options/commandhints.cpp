// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/options/commandhints.h"

#include "cli/options/option.h"

namespace lockscope::cli {

namespace {

bool isOneOfWords(const QString& word, const char* words)
{
    return QString::fromLatin1(words).split(u' ').contains(word, Qt::CaseInsensitive);
}

/// The command that does what redis-cli, kubectl or a shell does with this word; empty: none.
QString equivalentCommand(const QString& word)
{
    for (const auto& [command, words] : { std::pair("list", "ls keys scan ps locks status"),
             { "show", "get describe inspect ttl pttl exists" }, { "watch", "top tail events" }, { "trace", "monitor" },
             { "history", "log logs" }, { "acquire", "lock set setnx" }, { "extend", "renew expire pexpire" },
             { "doctor", "info ping check" }, { "restore", "undo" }, { "connections", "config connect" } }) {
        if (isOneOfWords(word, words))
            return QString::fromLatin1(command);
    }
    return {};
}

} // namespace

bool isRemovalWord(const QString& word)
{
    return isOneOfWords(word, "unlock force-unlock del delete unlink rm remove kill break clear");
}

tl::unexpected<Error> releaseWithoutToken()
{
    return usage(Cli::tr("nothing was released. To release another client's lock, use force-release. To release your "
                         "own lock, use release with --token or --token-file"));
}

tl::unexpected<Error> unknownCommand(const QString& typed, const QStringList& commands)
{
    if (typed.contains(QLatin1StringView("://")))
        return usage(Cli::tr("pass the address with --uri, before or after the command"));
    QString near = equivalentCommand(typed);
    if (near.isEmpty())
        near = nearestWord(typed, commands + QStringList { QStringLiteral("help") });
    return usage(near.isEmpty() ? Cli::tr("unknown command '%1'").arg(typed)
                                : Cli::tr("unknown command '%1'; did you mean %2?").arg(typed, near));
}

tl::unexpected<Error> unknownOption(const QString& typed, const QStringList& known)
{
    if (isOneOfWords(typed, "--context --namespace"))
        return usage(Cli::tr("unknown option %1; use --kube CONTEXT/NAMESPACE/TARGET").arg(typed));
    if (typed == u"--kubeconfig")
        return usage(Cli::tr("unknown option %1; set KUBECONFIG in the environment").arg(typed));
    const bool isLong = typed.startsWith(u"--");
    QStringList names = known;
    names << QStringLiteral("tls") << QStringLiteral("cacert") << QStringLiteral("askpass") << QStringLiteral("user");
    if (const QString near = nearestWord(typed.mid(isLong ? 2 : 1), names); !near.isEmpty())
        return usage(Cli::tr("unknown option %1; did you mean --%2?").arg(typed, near));
    // What is attached to a short option may be a password, as in -aSECRET.
    return usage(Cli::tr("unknown option %1").arg(isLong || typed.size() <= 2 ? typed : typed.first(2) + u'\u2026'));
}

} // namespace lockscope::cli
