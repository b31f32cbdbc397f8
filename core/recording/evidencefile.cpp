// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/evidencefile.h"

#include "assessment/evidencejson.h"
#include "base/files/damagedfile.h"
#include "base/files/savefile.h"
#include "base/files/textfile.h"
#include "base/logging.h"
#include "errors/errortext.h"

#include <QFileInfo>

namespace lockscope {

EvidenceFile::EvidenceFile(QString path, const Clock& clock)
    : m_path(std::move(path))
    , m_clock(clock)
{
}

EvidenceFile::Version EvidenceFile::currentVersion() const
{
    const QFileInfo info(m_path);
    return info.exists() ? Version(info.lastModified().toMSecsSinceEpoch(), info.size()) : Version();
}

Result<LedgerEntries> EvidenceFile::read() const
{
    constexpr qint64 mostBytes = 32LL * 1024 * 1024;
    return readText(m_path, mostBytes).and_then([this](const QByteArray& text) {
        return evidenceFromJson(text, EvidenceMoment::of(m_clock));
    });
}

LedgerEntries EvidenceFile::takeChanges()
{
    const std::unique_lock guard(m_mutex, std::try_to_lock);
    const Version version = currentVersion();
    if (!guard || version == Version() || version == m_known)
        return {};
    Result<LedgerEntries> stored = read();
    m_isUnread = !stored;
    if (!stored) {
        const bool isLater = stored.error().kind == ErrorKind::NotSupported;
        m_readError = makeError(isLater ? ErrorKind::NotSupported : ErrorKind::Unreadable, m_path);
    }
    // A later version's file must be recognized again before each save.
    if (stored || stored.error().kind != ErrorKind::NotSupported)
        m_known = version;
    return std::move(stored).value_or(LedgerEntries());
}

Status EvidenceFile::merge(LedgerEntries entries)
{
    FileLock lock(m_path);
    if (const Status ready = makeFolderOf(m_path).and_then([&lock] { return lock.take(std::chrono::seconds(1)); });
        !ready)
        return ready;
    const bool isKnown = currentVersion() == m_known && !m_isUnread;
    if (!isKnown) {
        const Result<LedgerEntries> stored = contentsToUpdate(m_path, read());
        // A later version's file stays as it is.
        if (!stored)
            return stored.error().kind == ErrorKind::NotSupported ? Status() : fail(stored.error());
        const LedgerEntries& others = *stored;
        for (auto it = others.begin(); it != others.end(); ++it) {
            if (!entries.contains(it.key()) || entries.value(it.key()).changedAt < it->changedAt)
                entries.insert(it.key(), *it);
        }
    }

    SaveFile file(m_path);
    writeEvidenceJson(entries, EvidenceMoment::of(m_clock), [&file](const QByteArray& piece) { file.write(piece); });
    const Status saved = file.commit();
    if (saved && isKnown)
        m_known = currentVersion();
    return saved;
}

void EvidenceFile::save(LedgerEntries entries)
{
    const std::lock_guard guard(m_mutex);
    if (const Status saved = entries.isEmpty() ? Status() : merge(std::move(entries)); !saved)
        qCWarning(logDeployment).noquote() << errorMessage(saved.error());
}

} // namespace lockscope
