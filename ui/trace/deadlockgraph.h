// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"

#include <QWidget>

namespace lockscope {

/// Draws a deadlock as a ring in which clients and locks alternate.
class DeadlockGraph final : public QWidget {
    Q_OBJECT
public:
    explicit DeadlockGraph(QWidget* parent);
    void setCycle(const QList<DeadlockStep>& cycle);
    [[nodiscard]] const QList<DeadlockStep>& cycle() const { return m_cycle; }

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    /// Nodes run clockwise from the top left. Even nodes are clients; odd nodes are the locks that they wait for.
    [[nodiscard]] QRectF nodeRect(qsizetype node) const;
    [[nodiscard]] int nodeHeight() const;
    void paintNode(QPainter& painter, qsizetype node) const;
    void paintEdge(QPainter& painter, qsizetype node) const;

    QList<DeadlockStep> m_cycle;
};

} // namespace lockscope
