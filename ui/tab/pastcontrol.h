// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "past/historyreader.h"
#include "past/timetravel.h"

class QPushButton;
class QTimer;
class QWidget;

namespace lockscope {

class ActionRegistry;
class MessageStrip;
class PageSubject;
class RecordingKeeper;
class RecordingSign;
class Session;
class Settings;

/// The past in the window: has it recorded, and leads the window to a moment of it and back. While it is away, the
/// deployment goes on being watched and recorded. GUI thread.
class PastControl final : public QObject {
    Q_OBJECT
public:
    struct Options {
        bool records = false; ///< else nothing is written
        QString auditFile {}; ///< empty: the standard place
    };
    /// All outlive it.
    PastControl(
        Session& session, const ActionRegistry& registry, Settings& settings, const Options& options, QWidget* window);

    // Widgets for the window to place.
    [[nodiscard]] MessageStrip* strip() const { return m_strip; }
    [[nodiscard]] RecordingSign* sign() const { return m_sign; }

    [[nodiscard]] RecordingKeeper& keeper() const { return *m_keeper; }
    /// The recording that is shown: the opened file, or that of the connection. Empty if there is none.
    [[nodiscard]] QString file() const { return m_reader->file(); }
    [[nodiscard]] bool isFileOpened() const { return !m_openedFile.isEmpty(); }

    /// Opens a recording instead of a server. Errors come with failed().
    void openFile(const QString& file);
    void go(qint64 atMs);
    void goToLock(qint64 atMs, const LockName& lock); ///< and selects it
    void askForTime(); ///< opens Go to time
    void goToPresent(); ///< of a file: to its end
    /// To the next time, or the previous, in which several held a lock that is for one; behind the last one comes the
    /// first. Those of one millisecond come one by one.
    void goToOverlap(bool next);
    /// Previous change and Next change step through the changes of this subject, which outlives the control.
    void setSubject(const PageSubject& subject) { m_subject = &subject; }
    /// The banner prefers the violations of this lock.
    void setLock(const std::optional<LockName>& lock);
    /// Whether this delta of the deployment is not for the table: the past is shown.
    [[nodiscard]] bool holdsBack(const LockDelta& delta);

Q_SIGNALS:
    void momentRead(lockscope::LockDelta all); ///< the locks of the moment that is shown now
    void overlapReached(const lockscope::LockName& lock, qint64 atMs); ///< after momentRead()
    void fileChanged(); ///< file()
    void lockReached(lockscope::LockId id); ///< after momentRead(): the lock for which that time was chosen
    void fileOpened(const QString& file); ///< or closed: empty
    void failed(const lockscope::Error& error); ///< the file can't be read

private:
    /// A change that was gone to, and the moment that shows what came of it.
    struct Change {
        qint64 atMs = 0;
        qint64 shownMs = 0;
    };
    void wire(const ActionRegistry& registry);
    void follow();
    void takeHistory(const SharedHistory& history);
    void show(const PastLocks& past);
    void showWords();
    void askForChange(bool next);
    void goToChange(bool next);
    // Overlaps are indices into m_history; nothing: none at the shown moment.
    void goTo(size_t overlap);
    [[nodiscard]] bool isOf(const HoldOverlap& overlap, const LockName& lock) const;
    [[nodiscard]] std::optional<size_t> shownOverlap() const;
    [[nodiscard]] std::optional<size_t> overlapNow(const std::optional<LockName>& lock) const; ///< without one: of any
    [[nodiscard]] Change settled(qint64 atMs) const;
    [[nodiscard]] std::optional<qint64> changeBeside(qint64 atMs, bool next) const;

    Session& m_session;
    QWidget* m_window;
    RecordingKeeper* m_keeper;
    TimeTravel* m_travel;
    HistoryReader* m_reader;
    MessageStrip* m_strip;
    QPushButton* m_previousOverlap; // only where there are several
    QPushButton* m_nextOverlap; // only where there is one
    RecordingSign* m_sign;
    QTimer* m_words; // how long ago the moment was
    QString m_openedFile;
    std::optional<LockName> m_lock;
    const PageSubject* m_subject = nullptr;
    std::optional<LockName> m_steppedLock; // the subject when a change was requested; no value: all locks
    SharedHistory m_history;
    std::optional<Change> m_change;
    std::optional<size_t> m_overlap; // that was gone to
    std::optional<LockName> m_wantedLock; // to be selected when the moment is there
    std::optional<bool> m_wantedChange; // as soon as the history is read; true: the next
    QString m_omitted; // what the recording leaves out at the moment that is shown
    bool m_isLeaving = false; // the deployment is asked for all that lives
};

} // namespace lockscope
