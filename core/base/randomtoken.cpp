// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/randomtoken.h"

#include "base/text/letters.h"
#include "base/text/processname.h"

#include <QRandomGenerator>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr qsizetype digits = 40;

} // namespace

QByteArray randomToken()
{
    std::array<quint32, 5> words {};
    QRandomGenerator::system()->fillRange(words.data(), qsizetype(words.size()));
    return QByteArray(reinterpret_cast<const char*>(words.data()), sizeof(words)).toHex();
}

bool isRandomToken(QByteArrayView bytes)
{
    return bytes.size() == digits
        && std::all_of(bytes.begin(), bytes.end(), [](char c) { return isDigit(c) || (c >= 'a' && c <= 'f'); });
}

QByteArray signedToken() { return processName() + ':' + randomToken(); }

bool isSignedToken(QByteArrayView bytes)
{
    if (isRandomToken(bytes))
        return true;
    const qsizetype name = bytes.size() - digits - 1;
    return name > 0 && bytes[name] == ':' && bytes.first(name).contains('@') && isRandomToken(bytes.last(digits));
}

QByteArrayView signatureOf(QByteArrayView token)
{
    return isSignedToken(token) && !isRandomToken(token) ? token.chopped(digits + 1) : token;
}

} // namespace lockscope
