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
    for (const auto& [command, words] :
        { std::pair("list", "ls keys scan ps locks status"), { "show", "describe inspect ttl pttl exists" },
            { "watch", "top tail events" }, { "trace", "monitor" }, { "history", "log logs" },
            { "acquire", "lock set setnx" }, { "extend", "renew" }, { "force-release --act add-ttl", "expire pexpire" },
            { "doctor", "info ping check" }, { "restore", "undo" }, { "connections", "config connect" } }) {
        if (isOneOfWords(word, words))
            return QString::fromLatin1(command);
    }
    return {};
}

/// What replaces an option of redis-cli or kubectl; empty: nothing.
QString equivalentOption(const QString& typed)
{
    for (const auto& [ours, options] : { std::pair("--kube CONTEXT/NAMESPACE/TARGET", "--context --namespace"),
             { "KUBECONFIG=FILE", "--kubeconfig" }, { "NO_COLOR=1", "--no-color" }, { "--db all", "-A --all" },
             { "lockscope-cli watch", "-w --watch --follow" }, { "lockscope-cli list PATTERN", "--scan" },
             { "--timeout", "-t" }, { "--columns … --quiet", "--no-headers" } }) {
        if (QString::fromLatin1(options).split(u' ').contains(typed))
            return QString::fromUtf8(ours);
    }
    return {};
}

} // namespace

bool isRemovalWord(const QString& word)
{
    return isOneOfWords(word, "unlock force-unlock del delete unlink rm remove kill break clear");
}

std::unexpected<Error> releaseWithoutToken()
{
    return usage(Cli::tr("nothing was released. To release another client's lock, use force-release. To release your "
                         "own lock, use release KEY with --token or --token-file"));
}

std::unexpected<Error> unknownCommand(const QString& typed, const QStringList& commands)
{
    if (typed.contains(QLatin1StringView("://")))
        return usage(Cli::tr("pass the address with --uri, before or after the command"));
    if (isOneOfWords(typed, "get"))
        return usage(Cli::tr("unknown command '%1'; use list for all locks, or show KEY for one lock").arg(typed));
    if (isOneOfWords(typed, "completion completions man manual"))
        return usage(Cli::tr("use 'manual bash', 'manual zsh' or 'manual fish' for a completion script, and 'manual "
                             "man' for the man page"));
    QString near = equivalentCommand(typed);
    if (near.isEmpty())
        near = nearestWord(typed, commands + QStringList { QStringLiteral("help") });
    return usage(near.isEmpty() ? Cli::tr("unknown command '%1'").arg(typed)
                                : Cli::tr("unknown command '%1'; did you mean %2?").arg(typed, near));
}

std::unexpected<Error> unknownOption(const QString& typed, const QStringList& known)
{
    if (const QString instead = equivalentOption(typed); !instead.isEmpty())
        return usage(Cli::tr("unknown option %1; use %2").arg(typed, instead));
    const bool isLong = typed.startsWith(u"--");
    QStringList names = known;
    names << QStringLiteral("tls") << QStringLiteral("cacert") << QStringLiteral("askpass") << QStringLiteral("user");
    if (const QString near = nearestWord(typed.mid(isLong ? 2 : 1), names); !near.isEmpty())
        return usage(Cli::tr("unknown option %1; did you mean --%2?").arg(typed, near));
    // What is attached to a short option may be a password, as in -aSECRET.
    return usage(Cli::tr("unknown option %1").arg(isLong || typed.size() <= 2 ? typed : typed.first(2) + u'\u2026'));
}

} // namespace lockscope::cli
