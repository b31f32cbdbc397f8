// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/urlpasswords.h"

#include "base/text/letters.h"

#include <algorithm>
#include <string_view>
#include <vector>

namespace lockscope {

namespace {

struct UrlSecret {
    size_t begin = 0;
    size_t end = 0;
};

constexpr size_t noUrlPosition = std::string_view::npos;

/// The position after the next `://` or `:\/\/`.
size_t nextUrlAuthority(std::string_view text, size_t from)
{
    for (size_t at = text.find(':', from); at != noUrlPosition; at = text.find(':', at + 1)) {
        for (const std::string_view marker : { "://", ":\\/\\/" }) {
            if (text.substr(at).starts_with(marker))
                return at + marker.size();
        }
    }
    return noUrlPosition;
}

/// `url` begins after `://`.
UrlSecret userInfoSecret(std::string_view url)
{
    constexpr size_t shortestAccessToken = 20;
    const std::string_view authority = url.substr(0, url.find_first_of("/?#"));
    const size_t colon = authority.find(':');
    const size_t at = authority.rfind('@');
    if (at != noUrlPosition && colon < at)
        return { colon + 1, at };
    if (at != noUrlPosition) {
        const std::string_view user = authority.substr(0, at);
        const bool isToken
            = at >= shortestAccessToken && user.find('.') == noUrlPosition && std::ranges::any_of(user, isDigit);
        return isToken ? UrlSecret { 0, at } : UrlSecret();
    }
    if (colon == noUrlPosition || authority.starts_with('['))
        return {};
    // A password may contain an unescaped slash. Digits before the slash are a port, and the @ belongs to the path.
    const std::string_view port = authority.substr(colon + 1, authority.find_first_of(",\\", colon) - colon - 1);
    const bool isPort = colon > 0 && !port.empty() && std::ranges::all_of(port, isDigit);
    const size_t later = url.find('@');
    return isPort || later == noUrlPosition ? UrlSecret() : UrlSecret { colon + 1, later };
}

std::vector<UrlSecret> secretsOfUrl(std::string_view url)
{
    std::vector<UrlSecret> secrets { userInfoSecret(url) };
    for (size_t at = url.find_first_of("?&;", secrets.front().end); at != noUrlPosition;) {
        const size_t next = url.find_first_of("&;", at + 1);
        const std::string_view parameter = url.substr(at + 1, next - at - 1);
        const size_t equals = parameter.find('=');
        if (equals != noUrlPosition && isPasswordParameter(parameter.substr(0, equals)))
            secrets.push_back({ at + equals + 2, at + 1 + parameter.size() });
        at = next;
    }
    std::erase_if(secrets, [](const UrlSecret& secret) { return secret.begin == secret.end; });
    return secrets;
}

} // namespace

bool containsUrl(QByteArrayView bytes)
{
    return nextUrlAuthority({ bytes.data(), size_t(bytes.size()) }, 0) != noUrlPosition;
}

QByteArray withMaskedUrls(QByteArrayView bytes, MaskLength length)
{
    const std::string_view text(bytes.data(), size_t(bytes.size()));
    const auto endsUrl = [](char c) { return uchar(c) <= ' ' || c == '"'; };
    QByteArray masked;
    size_t copied = 0;
    for (size_t begin = nextUrlAuthority(text, 0); begin != noUrlPosition;) {
        const size_t next = nextUrlAuthority(text, begin);
        std::string_view url = text.substr(begin, next - begin);
        url = url.substr(0, size_t(std::ranges::find_if(url, endsUrl) - url.begin()));
        for (const UrlSecret& secret : secretsOfUrl(url)) {
            masked.append(bytes.sliced(qsizetype(copied), qsizetype(begin + secret.begin - copied)));
            masked.append(length == MaskLength::Kept ? QByteArray(qsizetype(secret.end - secret.begin), '*')
                                                     : QByteArray(passwordMask));
            copied = begin + secret.end;
        }
        begin = next;
    }
    return masked.append(bytes.sliced(qsizetype(copied)));
}

bool isPasswordParameter(std::string_view name)
{
    const QByteArray lower = QByteArray(name.data(), qsizetype(name.size())).toLower();
    return lower.endsWith("password") || lower == "passwd" || lower == "pwd" || lower == "pass";
}

} // namespace lockscope
