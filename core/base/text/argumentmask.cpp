// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/argumentmask.h"

#include "base/text/addresssecrets.h"

#include <QRegularExpression>

#include <cstring>
#include <string_view>

namespace lockscope {

void maskUriPasswords(int argc, char** argv)
{
    // redis-cli's option, and the other spellings that lockscope-cli accepts.
    static const QRegularExpression passwordOption(QStringLiteral("^(-a|--pass|--password)(=|$)"));
    bool isPassword = false;
    for (int i = 1; i < argc; ++i) {
        const std::string_view argument(argv[i]);
        if (argument == "--" && !isPassword)
            return;
        // Latin-1 keeps the bytes, whatever they are.
        const QString text = QString::fromLatin1(argv[i], qsizetype(argument.size()));
        const QString option = isPassword ? QString() : passwordOption.match(text).captured();
        const QByteArray masked = isPassword || option.endsWith(u'=')
            ? QString(option + QStringLiteral("***")).left(text.size()).toLatin1()
            : withoutSecrets(text).toLatin1();
        isPassword = !option.isEmpty() && !option.endsWith(u'=');
        if (masked.size() == qsizetype(argument.size()) && masked == QByteArrayView(argument))
            continue;
        std::memset(argv[i], 0, argument.size());
        std::memcpy(argv[i], masked.constData(), size_t(masked.size()));
    }
}

} // namespace lockscope
