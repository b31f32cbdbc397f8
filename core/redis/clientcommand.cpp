// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/clientcommand.h"

#include "redis/addressparts.h"
#include "redis/redistext.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// Stands for what only the shell knows that ran the line; no text has it.
constexpr QChar shellVariable(0xFFFF);

std::unexpected<Error> wrongCommand(const QString& detail) { return fail(ErrorKind::Usage, detail); }

/// An option of redis-cli.
struct ClientOption {
    const char* name;
    void (*take)(AddressParts& parts, const QString& value) = nullptr; ///< null: says nothing of the address
    bool hasValue = true;
};

constexpr ClientOption valuedOptions[] = {
    { "-h", [](AddressParts& parts, const QString& value) { parts.place = value; } },
    { "-s", [](AddressParts& parts, const QString& value) { parts.place = value; } },
    { "-p", [](AddressParts& parts, const QString& value) { parts.port = value; } },
    { "-a", [](AddressParts& parts, const QString& value) { parts.password = value; } },
    { "--pass", [](AddressParts& parts, const QString& value) { parts.password = value; } },
    { "--user", [](AddressParts& parts, const QString& value) { parts.user = value; } },
    { "-n", [](AddressParts& parts, const QString& value) { parts.database = value; } },
    { "-u", [](AddressParts& parts, const QString& value) { parts.whole = value; } },
    { "--sni", [](AddressParts& parts, const QString& value) { parts.add("sni", value); } },
    { "--cacert", [](AddressParts& parts, const QString& value) { parts.add("cacert", value); } },
    { "--cert", [](AddressParts& parts, const QString& value) { parts.add("cert", value); } },
    { "--key", [](AddressParts& parts, const QString& value) { parts.add("key", value); } },
};

constexpr ClientOption switches[] = {
    { "--tls", [](AddressParts& parts, const QString&) { parts.isTls = true; }, false },
    { "--insecure", [](AddressParts& parts, const QString&) { parts.add("insecure", QStringLiteral("true")); }, false },
    { "-c", [](AddressParts& parts, const QString&) { parts.isCluster = true; }, false },
};

// The rest of those that redis-cli and valkey-cli have.
constexpr const char* otherValued[] = { "-r", "-i", "-t", "-d", "-D", "-X", "--cacertdir", "--tls-ciphers",
    "--tls-ciphersuites", "--show-pushes", "--pattern", "--quoted-pattern", "--count", "--cursor", "--top",
    "--memkeys-samples", "--keystats-samples", "--lru-test", "--rdb", "--functions-rdb", "--pipe-timeout",
    "--intrinsic-latency", "--eval", "--hotkeys-count", "--test_hint", "--test_hint_file" };
constexpr const char* otherSwitches[] = { "-2", "-3", "-4", "-6", "-x", "-e", "-v", "--version", "--help", "--askpass",
    "--no-auth-warning", "--raw", "--no-raw", "--quoted-input", "--csv", "--json", "--quoted-json", "--stat",
    "--latency", "--latency-history", "--latency-dist", "--replica", "--slave", "--pipe", "--bigkeys", "--memkeys",
    "--hotkeys", "--keystats", "--scan", "--ldb", "--ldb-sync-mode", "--verbose", "--mono", "--mptcp", "--rdma" };

std::optional<ClientOption> optionByName(const QString& name)
{
    const auto isIt = [&name](const char* one) { return name == QLatin1StringView(one); };
    for (const ClientOption& option : valuedOptions) {
        if (isIt(option.name))
            return option;
    }
    for (const ClientOption& option : switches) {
        if (isIt(option.name))
            return option;
    }
    if (std::ranges::any_of(otherValued, isIt))
        return ClientOption { "" };
    if (std::ranges::any_of(otherSwitches, isIt))
        return ClientOption { "", nullptr, false };
    return std::nullopt;
}

/// Words as a shell takes them: quotes hold blanks, a backslash holds the next character and joins lines.
QStringList shellWords(const QString& line)
{
    static const QRegularExpression variable(
        QStringLiteral("\\G(\\$(\\{\\w[^}]*\\}|[A-Za-z_]\\w*|\\([^)]*\\)?)|`[^`]*`?)"
                       "(?=[\"\\s]|$)"));
    QStringList words;
    bool isOpen = false;
    QChar quote;
    for (qsizetype i = 0; i < line.size(); ++i) {
        const QChar c = line[i];
        const bool isEscape = c == QLatin1Char('\\') && quote != QLatin1Char('\'') && i + 1 < line.size();
        if (isEscape && line[i + 1] == QLatin1Char('\n')) {
            ++i;
            continue;
        }
        if (c.isSpace() && quote.isNull()) {
            isOpen = false;
            continue;
        }
        if (!std::exchange(isOpen, true))
            words += QString();
        // Only where it is the whole word: a `$` inside of a password is mostly its own.
        const bool mayExpand = quote != QLatin1Char('\'') && (c == QLatin1Char('$') || c == QLatin1Char('`'))
            && (words.last().isEmpty() || words.last().endsWith(QLatin1Char('=')));
        if (const auto found = mayExpand ? variable.match(line, i) : QRegularExpressionMatch(); found.hasMatch()) {
            words.last() += shellVariable;
            i = found.capturedEnd() - 1;
        } else if (isEscape) {
            words.last() += line[++i];
        } else if (c == quote) {
            quote = QChar();
        } else if (quote.isNull() && (c == QLatin1Char('"') || c == QLatin1Char('\''))) {
            quote = c;
        } else {
            words.last() += c;
        }
    }
    return words;
}

/// What stands in front of the program.
Status readSurroundings(const QStringList& before, AddressParts& parts)
{
    static const QStringList harmless { QStringLiteral("$"), QStringLiteral("#"), QStringLiteral(">"),
        QStringLiteral("sudo"), QStringLiteral("env"), QStringLiteral("time"), QStringLiteral("exec") };
    static const QRegularExpression variable(QStringLiteral("^[A-Za-z_]\\w*="));
    QStringList others;
    for (const QString& word : before) {
        if (word.startsWith(u"REDISCLI_AUTH=") || word.startsWith(u"VALKEYCLI_AUTH="))
            parts.password = word.section(QLatin1Char('='), 1);
        else if (!harmless.contains(word) && !word.contains(variable))
            others += word;
    }
    if (others.size() == 2 && others.first() == QLatin1StringView("ssh")
        && !others.last().startsWith(QLatin1Char('-'))) {
        parts.add("ssh", others.last());
        return {};
    }
    if (others.isEmpty())
        return {};
    return wrongCommand(RedisText::tr("the address in this redis-cli command may not be reachable from here, because "
                                      "the command runs in a container or on another machine. Use redis://HOST:PORT "
                                      "with a reachable address. If you need SSH, add ?ssh=USER@MACHINE"));
}

/// `--cluster check 10.0.0.1:7000 --cluster-timeout 5`: the words up to the next option; `at` goes to the last of them.
void readClusterManager(const QStringList& words, qsizetype& at, AddressParts& parts)
{
    static const QRegularExpression place(QStringLiteral("^[^\\s:/]+:[0-9]+$"));
    parts.isCluster = true;
    for (; at + 1 < words.size() && !words[at + 1].startsWith(QLatin1Char('-')); ++at) {
        if (parts.place.isEmpty() && words[at + 1].contains(place))
            parts.place = words[at + 1];
    }
}

} // namespace

bool isClientCommand(const QString& text)
{
    static const QRegularExpression program(QStringLiteral("(^|[\\s/])(redis|valkey)-cli(\\s|$)"));
    return text.contains(program);
}

Result<QString> uriOfClientCommand(const QString& text)
{
    static const QRegularExpression program(QStringLiteral("(.*/)?(redis|valkey)-cli"));
    const QStringList words = shellWords(text);
    qsizetype at = std::max<qsizetype>(0, words.indexOf(program));
    AddressParts parts;
    if (const Status known = readSurroundings(words.first(at), parts); !known)
        return fail(known.error());
    // What follows the options is a command, which is not run.
    while (++at < words.size() && words[at].startsWith(QLatin1Char('-'))) {
        if (words[at] == QLatin1StringView("--cluster") || words[at].startsWith(QLatin1StringView("--cluster-"))) {
            readClusterManager(words, at, parts);
            continue;
        }
        const std::optional<ClientOption> option = optionByName(words[at]);
        // Not quoted: it may be a password.
        if (!option)
            return wrongCommand(RedisText::tr("the redis-cli command has an unknown option"));
        if (option->hasValue && ++at == words.size())
            return wrongCommand(RedisText::tr("the last option of the redis-cli command has no value"));
        if (option->take && words[at].contains(shellVariable))
            return wrongCommand(RedisText::tr("the redis-cli command contains a shell variable. Replace the variable "
                                              "with its value, or omit the password and enter it when prompted"));
        if (option->take)
            option->take(parts, words[at]);
    }
    if (parts.password.contains(shellVariable))
        parts.password.clear(); // asked for where it is wanted
    if (parts.place.isEmpty())
        parts.place = QStringLiteral("127.0.0.1");
    return parts.uri();
}

} // namespace lockscope
