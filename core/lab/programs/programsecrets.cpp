// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programsecrets.h"

#include "base/text/addresssecrets.h"
#include "base/text/bytetext.h"
#include "base/text/urlpasswords.h"

#include <QProcessEnvironment>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype shortestProgramSecret = 4;
constexpr qsizetype mostProgramSecrets = 1000;
constexpr int programLineCharacters = 300;

/// The words, and each option with the word after it as `--name=value`.
QStringList settingsInWords(const QStringList& words)
{
    QStringList settings = words;
    for (qsizetype i = 1; i < words.size(); ++i) {
        if (words[i - 1].startsWith(u'-'))
            settings.append(words[i - 1] + u'=' + words[i]);
    }
    return settings;
}

/// Without the words that refer to a variable, whose name is not a secret.
QStringList literalShellWords(const QString& command)
{
    static const QRegularExpression word(QStringLiteral(R"((?:'[^']*'|"[^"]*"|[^\s'";|&]+)+)"));
    static const QRegularExpression variable(QStringLiteral(R"((?:^|[=:])\"?\$)"));
    QStringList words;
    for (auto found = word.globalMatch(command); found.hasNext();) {
        QString text = found.next().captured();
        words += text.contains(variable) ? QString() : text.remove(u'\'').remove(u'"');
    }
    return words;
}

} // namespace

ProgramSecrets::ProgramSecrets(const ProgramConfig& config)
{
    addSettings(QProcessEnvironment::systemEnvironment().toStringList());
    addSettings(settingsInWords(config.command));
    addSettings(settingsInWords(literalShellWords(config.trigger)));
    addRequest(config.command.join(u'\n'));
    addRequest(config.trigger);
}

void ProgramSecrets::add(const QString& secret)
{
    const QStringList lines = secret.split(u'\n');
    for (const QString& line : lines) {
        if (line.size() < shortestProgramSecret || m_secrets.size() >= mostProgramSecrets || m_secrets.contains(line))
            continue;
        const auto isShorter = [&line](const QString& other) { return other.size() < line.size(); };
        m_secrets.insert(std::find_if(m_secrets.cbegin(), m_secrets.cend(), isShorter), line);
    }
}

void ProgramSecrets::addSettings(const QStringList& settings)
{
    static const QRegularExpression named(
        QStringLiteral(R"(^[\w.-]*(?:PASS|SECRET|TOKEN|AUTH(?==)|[_-]KEY|_PWD)[\w.-]*=(.{4,}))"),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression inUrl(QStringLiteral(R"(://[^:/@\s]*:(\S{4,})@)"));

    for (const QString& setting : settings) {
        const QString password = inUrl.match(setting).captured(1);
        add(named.match(setting).captured(1));
        add(password);
        add(QUrl::fromPercentEncoding(password.toUtf8()));
    }
}

// Headers, cookies, the fields of a query or a body, and the logins of curl, HTTPie and redis-cli.
void ProgramSecrets::addRequest(const QString& command)
{
    static const QRegularExpression secret(
        QStringLiteral(R"((?|(?i:authorization:\h*(?:[a-z]+\h+)?+|bearer\s+)([^\s'"]+))"
                       R"(|(?i:cookie:\h*|\s(?:-b|--cookie)\s+['"])([^'"\n=]+=[^'"\n]+))"
                       R"(|\s(?:-b|--cookie)\s+[\w.-]+=([^\s'"]+))"
                       R"(|(?i:pass(?:word|wd)?|pwd|secret|token|api.?key|signature|x-auth|[?&](?:key|sig|auth)))"
                       R"(\\?["']?\h*[=:]\h*\\?["']?([^\s'"&\\]*[^\s'"&\\;]))"
                       R"(|\s(?:-[a-zA-Z]*u|--user|-a|--auth)[\s=]*['"]?[^\s:'"]*:(?!//)([^\s'"]+))"
                       R"(|-cli\s(?:[^;|&]*?\s)?-a\s+['"]?([^\s'"]+)))"));

    for (auto found = secret.globalMatch(command); found.hasNext();) {
        const QString value = found.next().captured(1);
        if (value.startsWith(u'$'))
            continue;
        add(value);
        add(QUrl::fromPercentEncoding(value.toUtf8()));

        const QStringList cookies = value.split(u';');
        for (const QString& cookie : cookies)
            add(cookie.section(u'=', 1));
    }
}

QString ProgramSecrets::masked(QString text) const
{
    for (const QString& secret : m_secrets)
        text.replace(secret, QString::fromLatin1(passwordMask));
    return text;
}

QStringList ProgramSecrets::shownLines(const QStringList& lines) const
{
    static const QRegularExpression labeled(
        QStringLiteral(
            R"((?:pass(?:word|wd)?|pwd|secret|token|api.?key)\\?["']?\h*(?:=>|[=:])\h*\K(?:"[^"\n]*"|'[^'\n]*'|\S+))"),
        QRegularExpression::CaseInsensitiveOption);
    // HTTP headers, an AUTH command as text and as ioredis prints it, and the address of a MySQL server in Go.
    static const QRegularExpression login(QStringLiteral(
        R"((?i:Authorization|Cookie): \K.+|\bAUTH (?!<|failed)\K.+|'auth',\s*args: \[\K[^\]]+|:\K[^\s:]+(?=@tcp\())"));

    const QString mask = QString::fromLatin1(passwordMask);
    QStringList texts
        = masked(lines.join(u'\n')).replace(labeled, mask).replace(login, mask).split(u'\n', Qt::SkipEmptyParts);

    // A very long line was cut when it was read, perhaps inside a password, so its end is not shown.
    for (QString& text : texts) {
        const QString beginning = withoutSecrets(text).left(4 * programLineCharacters);
        text = displayText(beginning.toUtf8().replace('\t', "    "), programLineCharacters);
    }
    return texts;
}

} // namespace lockscope
