// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/keyactivity.h"

#include <QWidget>

class QLabel;
class QTreeWidget;

namespace lockscope {

class SessionTrace;

/// The commands on one key, from the running or the latest trace. GUI thread.
class CommandList final : public QWidget {
    Q_OBJECT
public:
    /// `trace` outlives it.
    CommandList(SessionTrace& trace, QWidget* parent);

    void setKey(qint32 database, const std::optional<QByteArray>& key);

protected:
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void refresh();
    [[nodiscard]] QString statusText(const std::optional<KeyActivity>& activity) const;
    void showCommands(const QList<KeyCommand>& commands);
    void setRow(int row, const QStringList& cells, bool isAnomaly);

    SessionTrace& m_trace;
    QLabel* m_status;
    QTreeWidget* m_rows;
    qint32 m_database = 0;
    std::optional<QByteArray> m_key;
};

} // namespace lockscope
