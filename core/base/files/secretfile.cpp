// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/secretfile.h"

#include "base/files/textfile.h"
#include "base/text/bytetext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qint64 largestSecretFile = 64 * 1024;

/// Carries tr() for the texts of this file that people read.
struct SecretFileText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::SecretFile)
};

} // namespace

Result<Secret> readSecretFile(const QString& path)
{
    Result<QByteArray> text = readText(path, largestSecretFile, TextPart::FirstLine);
    if (!text)
        return fail(std::move(text.error()));
    const QByteArray line = text->split('\n').first();
    if (line.isEmpty() && !text->trimmed().isEmpty())
        return fail(ErrorKind::Unreadable,
            path + QStringLiteral(": ")
                + SecretFileText::tr("the first line is empty; the value must be on the first line"));
    return Secret(line, path);
}

QString secretDoubt(const Secret& secret)
{
    const QByteArray& bytes = secret.reveal();
    const auto isAtAnEnd = [&bytes](char sign) { return bytes.startsWith(sign) || bytes.endsWith(sign); };
    const char* what = nullptr;
    if (bytes.isEmpty() && secret.origin().isEmpty())
        return {};
    if (bytes.isEmpty())
        what = QT_TRANSLATE_NOOP("lockscope::SecretFile", "%1 is empty");
    else if (!isUtf8(bytes))
        what = QT_TRANSLATE_NOOP("lockscope::SecretFile", "%1 is not valid UTF-8; save the file with UTF-8 encoding");
    else if (std::ranges::any_of(QByteArrayView(" \t\n\r"), isAtAnEnd))
        what = QT_TRANSLATE_NOOP("lockscope::SecretFile", "%1 begins or ends with a space");
    else if (!unseenIn(bytes).isEmpty())
        what = QT_TRANSLATE_NOOP("lockscope::SecretFile", "%1 contains an invisible character");
    else if (bytes.size() > 1 && bytes.front() == bytes.back() && (isAtAnEnd('"') || isAtAnEnd('\'')))
        what = QT_TRANSLATE_NOOP(
            "lockscope::SecretFile", "%1 is enclosed in quotes, and the quotes were sent as part of the value");
    if (!what)
        return {};
    const QString which = secret.origin().isEmpty() ? SecretFileText::tr("the password")
                                                    : SecretFileText::tr("the password in %1").arg(secret.origin());
    return SecretFileText::tr(what).arg(which);
}

} // namespace lockscope
