// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/addresssecrets.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <utility>

namespace lockscope {

namespace {

constexpr qsizetype longestNamePart = 14;
constexpr qsizetype longestUserName = 40;
constexpr qsizetype longestStars = 3; // tells nothing of the length

QString stars(qsizetype length) { return QString(std::min(length, longestStars), QLatin1Char('*')); }

/// The length of the start of `text` that can be user information. It ends at white space, at one of `stops`, or at a
/// tunnel option, which has an `@` of its own.
qsizetype userInfoLimit(QStringView text, QStringView stops)
{
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar c = text[i];
        const QStringView next = text.sliced(i + 1);
        const bool isTunnel = (c == u'?' || c == u'&') && (next.startsWith(u"ssh=") || next.startsWith(u"kube="));
        if (isTunnel || (c.unicode() <= u' ' && c.isSpace()) || stops.contains(c))
            return i;
    }
    return text.size();
}

/// Masks the password between `://` and the `@` before the host, in every address, also in a list without spaces. An
/// unescaped `/` or `?` in a password makes the address invalid, but the rest of that password is still secret.
QString withoutUserInfo(const QString& text, LoneWord lone)
{
    constexpr QStringView marker = u"://";
    QString result;
    qsizetype from = 0;
    for (qsizetype found = text.indexOf(marker); found >= 0;) {
        const qsizetype begin = found + marker.size();
        const QStringView rest = QStringView(text).sliced(begin);
        QStringView candidate = rest.first(userInfoLimit(rest, u"/?"));
        if (!candidate.contains(u'@'))
            candidate = rest.first(userInfoLimit(rest, {}));
        const qsizetype at = candidate.lastIndexOf(u'@');
        found = text.indexOf(marker, begin + (at < 0 ? candidate.size() : at));
        if (at <= 0)
            continue;
        const QStringView info = rest.first(at);
        const qsizetype colon = info.indexOf(u':');
        if (colon < 0 && lone == LoneWord::Judged && looksLikeUserName(info))
            continue;
        result += text.mid(from, begin + colon + 1 - from) + stars(info.size() - colon - 1);
        from = begin + at;
    }
    return result + text.mid(from);
}

QString replaced(const QString& text, const QRegularExpression& secret)
{
    QString result;
    qsizetype from = 0;
    for (auto found = secret.globalMatch(text); found.hasNext();) {
        const QRegularExpressionMatch match = found.next();
        result += text.mid(from, match.capturedStart(1) - from) + stars(match.capturedLength(1));
        from = match.capturedEnd(1);
    }
    return result + text.mid(from);
}

} // namespace

bool looksLikeUserName(QStringView word)
{
    static const QRegularExpression name(
        QStringLiteral("^[A-Z]?[a-z]{1,%1}([-_.]([a-z]{1,%1}|[0-9]{1,3}))*$").arg(longestNamePart));
    return word.size() <= longestUserName && name.match(word.toString()).hasMatch() && !looksLikePassword(word);
}

bool looksLikePassword(QStringView word)
{
    static constexpr std::array<QLatin1StringView, 8> telling { QLatin1StringView("pass"), QLatin1StringView("pw"),
        QLatin1StringView("secret"), QLatin1StringView("token"), QLatin1StringView("foobar"),
        QLatin1StringView("letmein"), QLatin1StringView("changeme"), QLatin1StringView("hunter") };
    static constexpr std::array<std::pair<char, char>, 6> disguises { std::pair('3', 'e'), std::pair('0', 'o'),
        std::pair('1', 'i'), std::pair('4', 'a'), std::pair('5', 's'), std::pair('$', 's') };
    static const QRegularExpression sign(QStringLiteral("[^\\w.:@-]"));
    static const QRegularExpression capital(QStringLiteral("[A-Z]"));
    static const QRegularExpression small(QStringLiteral("[a-z]"));
    static const QRegularExpression digit(QStringLiteral("[0-9][A-Za-z]"));
    const QString text = word.toString();
    QString plain = text.toLower();
    for (const auto& [disguise, letter] : disguises)
        plain.replace(QLatin1Char(disguise), QLatin1Char(letter));
    return std::ranges::any_of(telling, [&plain](QLatin1StringView part) { return plain.contains(part); })
        || text.contains(sign) || (text.contains(capital) && text.contains(small) && text.contains(digit));
}

QString withoutSecrets(const QString& text, LoneWord lone)
{
    // A value ends with its `&` in a URI, with its comma in a list, and as a shell has it elsewhere. In prose a
    // password is spoken of, too: settings and code are told by their signs.
    static const QString shellWord = QStringLiteral(R"re(((?:"(?:\\.|[^"\\])*"?|'[^']*'?|\\.|[^\s"'])+))re");
    static const QString quoted = QStringLiteral(R"re(("(?:\\.|[^"\\])*"?|'[^']*'?))re");
    static const QRegularExpression named(
        QStringLiteral("(?|[?&](?:(?:sentinel[_-]?)?password|auth)=([^\\s&]+)|,\\s*password=(?![\"']|[*]+[)])([^\\s,]+)"
                       "|(?:REDIS|VALKEY)CLI_AUTH=%1"
                       "|\\bpassword[\"']?\\s*(?:=>|=|:)\\s*%2"
                       "|(?:[_.]password\\s*[=:]|(?:^|[\\s({])password=(?![\"']|[*]+[)])|\\n\\s+password:)\\s*%1)")
            .arg(shellWord, quoted),
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression option(QStringLiteral("\\s(?:-a|--pass)[\\s=]+") + shellWord);
    const QString shown = replaced(withoutUserInfo(text, lone), named);
    return text.contains(QLatin1StringView("-cli ")) ? replaced(shown, option) : shown;
}

} // namespace lockscope
