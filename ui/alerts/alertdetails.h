// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"
#include "common/lockrequest.h"
#include "common/style/theme.h"

#include <QWidget>

class QLabel;
class QListWidget;
class QPushButton;

namespace lockscope {

class LockActionBar;

/// How to show an alert's state: always a word and an icon, never a color alone.
struct NoticeLook {
    QString word;
    QString icon;
    Tone tone;
};

[[nodiscard]] NoticeLook noticeLook(const Notice& notice);

/// One alert: its cause, its evidence, its worst locks and the actions on them. GUI thread.
class AlertDetails final : public QWidget {
    Q_OBJECT
public:
    explicit AlertDetails(QWidget* parent);

    /// The buttons act on the lock that the user selects here, else on `scope`, and else on all locks of the alert.
    void showNotice(const Notice& notice, const std::optional<LockSubject>& scope = {});
    void clearSelection();
    /// For the page to place outside the area that scrolls.
    [[nodiscard]] LockActionBar* actionBar() const { return m_actions; }

Q_SIGNALS:
    void silenceWanted(const QString& noticeId);

private:
    [[nodiscard]] LockSubject latestSubject() const;
    void selectRow();

    Notice m_notice;
    std::optional<LockSubject> m_scope;
    std::optional<LockSubject::Lock> m_selected;
    QLabel* m_cause;
    QLabel* m_evidence;
    QListWidget* m_locks;
    LockActionBar* m_actions;
    QPushButton* m_silence;
};

} // namespace lockscope
