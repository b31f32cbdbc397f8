// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertjudge.h"
#include "alerts/alertstate.h"
#include "base/filefollower.h"
#include "redis/connectionuri.h"

#include <QTemporaryDir>
#include <QTimer>

#include <memory>

namespace lockscope {

struct AlertJob;

/// Judges what a window watches by the operator's rules, as long as it is open. Runs no hooks and keeps nothing but
/// silences: that is for the recorder, which may judge the same servers meanwhile. GUI thread; the judge itself works
/// in Qt's global pool, once a second, on copies of the deltas.
class AlertWatch final : public QObject {
    Q_OBJECT
public:
    /// `rulesFile` empty: the standard place.
    explicit AlertWatch(const QString& rulesFile = {}, QObject* parent = nullptr);
    ~AlertWatch() override;

    /// Whose locks the deltas from now on tell of; none: nobody's.
    void setServers(const QList<ConnectionSpec>& masters, const CommandTarget& target = {});
    /// Every delta of the watch, in their order.
    void take(const LockDelta& delta);

    /// The worst first; at most a second old.
    [[nodiscard]] const QList<Notice>& notices() const { return m_notices; }
    [[nodiscard]] const Notice* find(const QString& id) const; ///< null: there is none any more
    /// The locks are not seen: nothing can be told of them. Notices say so only when it lasts.
    [[nodiscard]] bool isBlind() const { return m_isBlind; }
    /// Of those that fire, or of which nothing can be told, how many are not silenced.
    [[nodiscard]] qsizetype firingCount() const;
    /// What is wrong in the rules file, each fault a line; the last good rules stay in use. Empty: nothing.
    [[nodiscard]] const QString& trouble() const { return m_trouble; }
    /// Asks what would be told by these rules of the locks as they are now, without waiting: `previewed` answers the
    /// last such question.
    void preview(const QList<AlertRule>& rules);
    /// Asks what this silence would match now; `silencePreviewed` answers the last such question.
    void previewSilence(const Silence& silence);
    [[nodiscard]] const QList<AlertRule>& rules() const { return m_rules; }

    [[nodiscard]] const QString& rulesFile() const { return m_rulesFile; }
    [[nodiscard]] const QList<Silence>& silences() const { return m_silences; }
    /// Shared with the recorder. Errors: Unreadable, Storage.
    [[nodiscard]] Status addSilence(const Silence& silence);

Q_SIGNALS:
    void changed(); ///< notices(), isBlind(), silences() or trouble()
    void told(const lockscope::Notice& notice); ///< it fires, is resolved, or nothing can be told any more
    void previewed(const QList<lockscope::Notice>& notices);
    void silencePreviewed(const QString& match, const QString& text); ///< SilencePreview::text()

private:
    void readRules();
    void readSilences();
    void look(); ///< at once, or as soon as the judge is back
    void finish(AlertJob&& job);

    const QString m_rulesFile;
    FileFollower m_rulesFollower;
    QList<AlertRule> m_rules;
    QString m_trouble;
    AlertSetting m_setting;
    AlertFiles m_files;
    std::unique_ptr<QTemporaryDir> m_ownFolder; // of a sandbox: nothing of it is worth keeping
    std::unique_ptr<FileFollower> m_silencesFollower;
    QList<Silence> m_silences;
    std::unique_ptr<AlertJudge> m_judge; // null: nothing is watched, or it is at work
    quint64 m_watch = 0; // how often it was another server
    bool m_looksAgain = false;
    std::vector<std::pair<LockDelta, AlertMoment>> m_deltas; // that it has not seen yet
    bool m_hasNewRules = false; // that it does not know yet
    std::optional<QList<AlertRule>> m_previewRules;
    std::optional<Silence> m_previewSilence;
    bool m_isBlind = false;
    QList<Notice> m_notices;
    quint64 m_seenChanges = 0; // of the judge
    SteadyTime m_nextNotices {}; // again then, even if nothing has changed
    SteadyTime m_restsUntil {}; // not before then, even if something has
    QTimer m_timer;
};

} // namespace lockscope
