// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/proxiedcommand.h"

#include <QStringList>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr qsizetype proxiedWordsShown = 9;
constexpr qsizetype proxiedCommandsShown = 8;

bool isPlainWord(const QByteArray& word, qsizetype longest)
{
    const auto isLetter = [](char c) { return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || c == '_'; };
    return !word.isEmpty() && word.size() <= longest && std::all_of(word.begin(), word.end(), isLetter);
}

QString proxiedArgumentText(const QByteArray& word, const QByteArray& keyTag)
{
    if (word.contains(keyTag))
        return QStringLiteral("key");

    bool isNumber = false;
    const qint64 number = word.toLongLong(&isNumber);
    const bool isConstant = isNumber && word.size() <= 8 && (word.size() <= 2 || number % 10 == 0);
    if (isConstant || isPlainWord(word, 7))
        return QString::fromLatin1(word);
    return isNumber ? QStringLiteral("<number>") : QStringLiteral("<token>");
}

QString proxiedReplyText(const QByteArray& reply, const QByteArray& keyTag)
{
    const QByteArray line = reply.mid(1, reply.indexOf('\r') - 1);
    const char type = reply.front();
    if (type == '_' || ((type == '$' || type == '*') && line == "-1"))
        return QStringLiteral("nil");
    if (type == '$')
        return proxiedArgumentText(reply.mid(line.size() + 3, line.toLongLong()), keyTag);
    if (type == ':') // larger numbers are mostly TTLs, which differ between runs
        return qAbs(line.toDouble()) <= 2 ? QString::number(line.toInt()) : QStringLiteral("<number>");

    const QByteArray code = line.left(line.indexOf(' ') < 0 ? line.size() : line.indexOf(' '));
    const bool isStatus = (type == '+' || type == '-') && isPlainWord(code, 12);
    return isStatus ? QString::fromLatin1(code) : QStringLiteral("…");
}

QString proxiedCommandText(const ProxiedCommand& command, const QByteArray& keyTag, Milliseconds ttl)
{
    const QByteArrayList& words = command.words;
    QStringList parts { isPlainWord(words.first(), 20) ? QString::fromLatin1(words.first()) : QStringLiteral("…") };
    for (qsizetype i = 1; i < std::min(words.size(), proxiedWordsShown); ++i) {
        const bool isScript = i == 1 && isScriptCall(words.first());
        const bool takesSeconds = words[i - 1].toUpper() == "EX" || words.first() == "EXPIRE";
        if (isScript)
            parts.append(QStringLiteral("<script>"));
        else if (words[i].toLongLong() == ttl.count())
            parts.append(QStringLiteral("<ttl_ms>"));
        else if (takesSeconds && words[i].toDouble() * 1000 == double(ttl.count()))
            parts.append(QStringLiteral("<ttl_s>"));
        else
            parts.append(proxiedArgumentText(words[i], keyTag));
    }
    if (words.size() > proxiedWordsShown)
        parts.append(QStringLiteral("…"));

    if (!command.reply.isEmpty())
        parts << QStringLiteral("→") << proxiedReplyText(command.reply, keyTag);
    return parts.join(u' ');
}

} // namespace

bool isScriptCall(const QByteArray& name) { return name.startsWith("EVAL") || name.startsWith("FCALL"); }

bool isHousekeeping(const QByteArrayList& words)
{
    static constexpr std::array names { "AUTH", "CLIENT", "CLUSTER", "COMMAND", "CONFIG", "ECHO", "FUNCTION", "HELLO",
        "INFO", "PING", "QUIT", "READONLY", "READWRITE", "ROLE", "SCRIPT", "SELECT", "SENTINEL" };
    return words.isEmpty() || words.first().endsWith("SUBSCRIBE")
        || std::ranges::any_of(names, [&words](const char* name) { return words.first() == name; });
}

qsizetype passwordPlace(const QByteArrayList& words)
{
    if (words.value(0) == "AUTH")
        return words.size() - 1;
    for (qsizetype i = 2; i + 2 < words.size() && words.first() == "HELLO"; i += 2) {
        if (words[i].toUpper() == "AUTH")
            return i + 2;
    }
    return 0;
}

QByteArrayList possibleKeys(const QByteArrayList& words)
{
    return isScriptCall(words.first()) ? words.mid(3, std::max(0, words.value(2).toInt())) : words.mid(1, 1);
}

QString proxiedCommandsText(ProxiedCommands commands, const QByteArray& keyTag, Milliseconds ttl)
{
    // Retries, and the same command to several masters, are shown once.
    QStringList texts;
    for (const auto& command : commands)
        texts.append(proxiedCommandText(*command, keyTag, ttl));
    texts.removeDuplicates();

    if (texts.size() > proxiedCommandsShown)
        texts = texts.first(proxiedCommandsShown) << QStringLiteral("…");
    return texts.join(QStringLiteral("; "));
}

} // namespace lockscope
