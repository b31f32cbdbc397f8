// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/unzip.h"

#include <QCoreApplication>
#include <QScopeGuard>

#include <array>

#include <zip.h>

namespace lockscope {

namespace {

struct ZipText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Zip)
};

std::unexpected<Error> unreadableZip(zip_error_t* error)
{
    return fail(ErrorKind::Unreadable,
        ZipText::tr("the ZIP archive is damaged or encrypted (%1)").arg(QString::fromUtf8(zip_error_strerror(error))));
}

/// The size that the archive states may be false, so the limit applies to the bytes as they arrive.
Result<QByteArray> readZipEntry(zip_t* archive, zip_uint64_t index, qsizetype largest)
{
    zip_file_t* file = zip_fopen_index(archive, index, 0);
    if (!file)
        return unreadableZip(zip_get_error(archive));
    const auto closeFile = qScopeGuard([file] { zip_fclose(file); });

    QByteArray contents;
    std::array<char, 16'384> chunk {};
    while (contents.size() <= largest) {
        const zip_int64_t count = zip_fread(file, chunk.data(), chunk.size());
        if (count < 0)
            return unreadableZip(zip_file_get_error(file));
        if (count == 0)
            return contents;
        contents.append(chunk.data(), qsizetype(count));
    }
    return fail(
        ErrorKind::Unreadable, ZipText::tr("the file in the ZIP archive is larger than %1 KiB").arg(largest / 1024));
}

} // namespace

bool isZip(QByteArrayView bytes) { return bytes.startsWith("PK\x03\x04"); }

Result<QByteArray> fileInZip(QByteArrayView bytes, QByteArrayView ending, qsizetype largest)
{
    zip_error_t error;
    zip_error_init(&error);
    const auto freeError = qScopeGuard([&error] { zip_error_fini(&error); });
    zip_source_t* source = zip_source_buffer_create(bytes.data(), zip_uint64_t(bytes.size()), 0, &error);
    zip_t* archive = source ? zip_open_from_source(source, ZIP_RDONLY, &error) : nullptr;
    if (!archive) {
        zip_source_free(source); // only an open archive owns its source
        return unreadableZip(&error);
    }
    const auto closeArchive = qScopeGuard([archive] { zip_discard(archive); });

    for (zip_int64_t index = 0; index < zip_get_num_entries(archive, 0); ++index) {
        if (QByteArrayView(zip_get_name(archive, zip_uint64_t(index), ZIP_FL_ENC_RAW)).endsWith(ending))
            return readZipEntry(archive, zip_uint64_t(index), largest);
    }
    return fail(
        ErrorKind::Unreadable, ZipText::tr("the ZIP archive contains no %1 file").arg(QString::fromUtf8(ending)));
}

} // namespace lockscope
