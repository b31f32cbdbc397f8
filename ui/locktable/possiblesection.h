// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/names/keymarks.h"
#include "locks/status/possiblelock.h"
#include "table/lockfilter.h"

#include <QTimer>
#include <QWidget>

class QTableView;
class QToolButton;

namespace lockscope {

class ElidedLabel;
class PossibleModel;

/// The possible locks below the table. Folded, the section names the likeliest; unfolded, it lists all. It shows no
/// values, and is hidden while there is no possible lock. GUI thread.
class PossibleSection final : public QWidget {
    Q_OBJECT
public:
    /// `clock` outlives the section.
    PossibleSection(const Clock& clock, QWidget* parent);

    /// `total` can exceed the size of the sample.
    void setPossibleLocks(const QList<PossibleLock>& sample, quint64 total, bool hasSeveralDatabases);
    void setFilter(const LockFilter& filter);
    [[nodiscard]] bool isUnfolded() const;

Q_SIGNALS:
    void unfoldedChanged(bool isUnfolded);
    void keyOpened(qint32 database, const QByteArray& key);
    void keyMarked(qint32 database, const QByteArray& key, lockscope::KeyMark mark);

private:
    void setUpRows();
    void addRowAction(const QString& text, std::optional<KeyMark> mark);
    [[nodiscard]] std::optional<PossibleLock> currentKey() const;
    void showRows();
    void refresh();

    const Clock& m_clock;
    QToolButton* m_fold;
    ElidedLabel* m_summary;
    QTableView* m_rows;
    PossibleModel* m_model;
    QList<PossibleLock> m_sample;
    quint64 m_total = 0;
    LockFilter m_filter;
    QTimer m_tick;
};

} // namespace lockscope
