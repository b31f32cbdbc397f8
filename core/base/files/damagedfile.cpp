// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/damagedfile.h"

#include "base/logging.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace lockscope {

Result<QString> setDamagedFileAside(const QString& path)
{
    QString aside = path + QStringLiteral(".damaged");
    for (int number = 2; QFileInfo::exists(aside); ++number)
        aside = path + QStringLiteral(".damaged-") + QString::number(number);

    QFile file(path);
    if (!file.rename(aside))
        return fail(ErrorKind::Storage, aside + QStringLiteral(": ") + file.errorString());
    return aside;
}

Status preserveUnreadFile(const QString& path, const Error& readError)
{
    if (readError.kind == ErrorKind::NotSupported)
        return fail(readError);
    // Only a regular file has contents that a save would destroy.
    if (!QFileInfo(path).isFile())
        return {};

    return setDamagedFileAside(path).transform([&readError](const QString& aside) {
        const QString cause = readError.detail.isEmpty() ? QString(errorName(readError.kind)) : readError.detail;
        qCWarning(logDeployment).noquote() << QCoreApplication::translate("lockscope::DamagedFile",
            "A stored file cannot be read (%1). Lockscope has renamed it to %2, and starts a new file.")
                                                  .arg(cause, aside);
    });
}

} // namespace lockscope
