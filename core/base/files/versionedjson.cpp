// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/versionedjson.h"

#include "base/files/textfile.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace lockscope {

Result<QJsonObject> parseVersionedJson(const QByteArray& text, JsonVersions versions)
{
    const Result<QJsonDocument> document = parseJson(text);
    if (!document)
        return fail(document.error());
    QJsonObject object = document->object();
    const int version = object.value(u"version").toVariant().toInt();
    if (version > versions.newest)
        return fail(ErrorKind::NotSupported,
            QCoreApplication::translate(
                "lockscope::VersionedJson", "the file was written by a newer version of Lockscope"));
    if (version < versions.oldest)
        return fail(ErrorKind::Unreadable,
            QCoreApplication::translate("lockscope::VersionedJson", "the file has no valid \"version\" field"));
    return migratedJson(versions.store, std::move(object));
}

Result<QJsonObject> readVersionedJson(const QString& path, qint64 largestBytes, JsonVersions versions)
{
    if (!QFileInfo::exists(path))
        return QJsonObject();
    const Result<QByteArray> text = readText(path, largestBytes);
    if (!text)
        return fail(text.error());
    Result<QJsonObject> object = parseVersionedJson(*text, versions);
    if (!object)
        object.error().detail.prepend(path + QStringLiteral(": "));
    return object;
}

} // namespace lockscope
