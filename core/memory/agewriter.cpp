// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/agewriter.h"

#include "base/async/workerpool.h"
#include "base/logging.h"
#include "base/progresslog.h"
#include "errors/errortext.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <mutex>

namespace lockscope {

namespace {

/// A process that is killed while it saves leaves the hidden file of SaveFile behind. No save takes an hour.
void removeUnfinishedSaves(const QString& folder)
{
    const QDateTime obsolete = QDateTime::currentDateTimeUtc().addSecs(-3600);
    const QStringList pattern { QStringLiteral(".*.json.") + QString(12, u'?') };
    for (const QFileInfoList files = QDir(folder).entryInfoList(pattern, QDir::Files | QDir::Hidden);
         const QFileInfo& file : files) {
        if (file.lastModified() < obsolete)
            QFile::remove(file.filePath());
    }
}

} // namespace

struct AgeWriter::Shared {
    QString file;
    const Clock* clock = nullptr; // used only for a waiting update, which the destructor saves
    std::mutex writing;
    bool hasWarned = false; // under `writing`
    std::mutex mutex; // for the following members; never held during I/O
    std::optional<AgeUpdate> waiting;
    QString failure;

    void saveWaiting()
    {
        const std::lock_guard writer(writing);
        std::unique_lock guard(mutex);
        const std::optional<AgeUpdate> update = std::exchange(waiting, std::nullopt);
        guard.unlock();
        if (!update)
            return;

        const Status saved = saveAges(file, *update, EvidenceMoment::of(*clock));
        if (saved)
            logProgress(steadyNow(), QStringLiteral("saved ages"));
        removeUnfinishedSaves(QFileInfo(file).path());
        const QString text = saved
            ? QString()
            : QCoreApplication::translate("lockscope::Memory",
                "The ages of the locks cannot be saved, so later commands may show them as "
                "younger: %1")
                  .arg(saved.error().detail.isEmpty() ? errorMessage(saved.error()) : saved.error().detail);
        if (!saved && !std::exchange(hasWarned, true))
            qCWarning(logDeployment).noquote() << text;

        guard.lock();
        failure = text;
    }
};

AgeWriter::AgeWriter(const QString& file, const Clock& clock)
    : m_shared(std::make_shared<Shared>())
{
    m_shared->file = file;
    m_shared->clock = &clock;
}

AgeWriter::~AgeWriter() { m_shared->saveWaiting(); }

void AgeWriter::save(AgeUpdate update)
{
    const std::lock_guard guard(m_shared->mutex);
    if (!std::exchange(m_shared->waiting, std::move(update)))
        runInPool([shared = m_shared] { shared->saveWaiting(); });
}

QString AgeWriter::failure() const
{
    const std::lock_guard guard(m_shared->mutex);
    return m_shared->failure;
}

} // namespace lockscope
