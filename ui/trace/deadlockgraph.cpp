// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/deadlockgraph.h"

#include "base/text/bytetext.h"
#include "common/style/icons.h"
#include "common/style/theme.h"
#include "common/widgets/plaintip.h"
#include "trace/tracecells.h"

#include <QPainter>

namespace lockscope {

namespace {

constexpr int graphRowGap = 44;
constexpr int graphPadding = 10;
constexpr int graphIconSize = 16;
constexpr int longestGraphKey = 120;

} // namespace

DeadlockGraph::DeadlockGraph(QWidget* parent)
    : QWidget(parent)
{
    setAccessibleName(tr("Deadlock graph"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void DeadlockGraph::setCycle(const QList<DeadlockStep>& cycle)
{
    m_cycle = cycle;
    QStringList sentences;
    for (const DeadlockStep& step : cycle) {
        sentences += tr("%1 holds %2 and is waiting for %3.")
                         .arg(clientNameText(step.client, ClientDetail::Library),
                             displayText(step.holds, longestGraphKey), displayText(step.waitsFor, longestGraphKey));
    }
    setAccessibleDescription(sentences.join(u'\n'));
    setToolTip(plainTip(accessibleDescription()));
    updateGeometry();
    update();
}

int DeadlockGraph::nodeHeight() const { return 2 * fontMetrics().height() + graphPadding + 4; }

QSize DeadlockGraph::sizeHint() const
{
    const int rows = std::max(int(m_cycle.size()), 1);
    return { fontMetrics().averageCharWidth() * 76, rows * (nodeHeight() + graphRowGap) - graphRowGap + 2 };
}

QSize DeadlockGraph::minimumSizeHint() const { return { fontMetrics().averageCharWidth() * 44, sizeHint().height() }; }

QRectF DeadlockGraph::nodeRect(qsizetype node) const
{
    const qsizetype rows = m_cycle.size();
    const bool isRight = node >= 1 && node <= rows;
    const qsizetype row = isRight ? node - 1 : (2 * rows - node) % (2 * rows);
    const int gap = 2 * graphPadding
        + std::max(fontMetrics().horizontalAdvance(tr("waits for")), fontMetrics().horizontalAdvance(tr("held by")));
    const qreal nodeWidth = (width() - 2 - gap) / 2.0;
    return { isRight ? 1 + nodeWidth + gap : 1.0, 1.0 + qreal(row * (nodeHeight() + graphRowGap)), nodeWidth,
        qreal(nodeHeight()) };
}

void DeadlockGraph::paintNode(QPainter& painter, qsizetype node) const
{
    const ThemeColors& colors = currentColors();
    const DeadlockStep& step = m_cycle[node / 2];
    const bool isLock = node % 2 == 1;
    const QRectF box = nodeRect(node);
    const QColor accent = isLock ? colors.danger : colors.info;
    const qreal radius = isLock ? 4 : 14;
    painter.setPen(QPen(accent, 1.2));
    painter.setBrush(isLock ? colors.dangerGround : colors.infoGround);
    painter.drawRoundedRect(box, radius, radius);
    const QString icon = isLock ? QStringLiteral("lock") : QStringLiteral("holder");
    painter.drawPixmap(QPointF(box.left() + graphPadding, box.center().y() - graphIconSize / 2.0),
        tintedPixmap(icon, accent, graphIconSize, devicePixelRatioF()));

    QStringList lines { displayText(step.waitsFor, longestGraphKey) };
    if (!isLock)
        lines = QStringList { tracedNameCell(step.client), tracedAddressCell(step.client) };
    lines.removeAll(QString());
    const int lineHeight = fontMetrics().height();
    QRectF line(box.left() + graphPadding + graphIconSize + 6, box.center().y() - qreal(lines.size()) * lineHeight / 2,
        box.width() - 2 * graphPadding - graphIconSize - 4, lineHeight);
    painter.setPen(colors.text);
    for (const QString& text : std::as_const(lines)) {
        painter.drawText(line, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
            fontMetrics().elidedText(text, Qt::ElideMiddle, int(line.width())));
        line.translate(0, lineHeight);
    }
}

void DeadlockGraph::paintEdge(QPainter& painter, qsizetype node) const
{
    const QRectF from = nodeRect(node);
    const QRectF to = nodeRect((node + 1) % (2 * m_cycle.size()));
    const bool isHorizontal = qFuzzyCompare(from.top(), to.top());
    const qreal sign = (isHorizontal ? to.left() > from.left() : to.top() > from.top()) ? 1 : -1;
    const QPointF along = isHorizontal ? QPointF(sign, 0) : QPointF(0, sign);
    const QPointF across(along.y(), -along.x());
    // The two edges of a client that waits for its own lock would overlap.
    const QPointF shift = m_cycle.size() == 1 ? across * 4 : QPointF();
    const qreal reach = (isHorizontal ? from.width() : from.height()) / 2 + 3;
    const QPointF start = from.center() + along * reach + shift;
    const QPointF end = to.center() - along * reach + shift;
    const bool isWait = node % 2 == 0;
    const QColor color = isWait ? currentColors().danger : currentColors().muted;
    painter.setPen(QPen(color, 1.5, isWait ? Qt::DashLine : Qt::SolidLine));
    painter.drawLine(start, end - along * 8);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF({ end, end - along * 9 + across * 4.5, end - along * 9 - across * 4.5 }));

    const QString label = isWait ? tr("waits for") : tr("held by");
    const QPointF middle = (start + end) / 2;
    QRectF place(0, 0, fontMetrics().horizontalAdvance(label) + 2, fontMetrics().height());
    place.moveCenter(isHorizontal ? middle + across * (place.height() / 2 + 3)
                                  : middle + QPointF(place.width() / 2 + graphPadding, 0));
    painter.setPen(color);
    painter.drawText(place, Qt::AlignCenter, label);
}

void DeadlockGraph::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    for (qsizetype node = 0; node < 2 * m_cycle.size(); ++node) {
        paintEdge(painter, node);
        paintNode(painter, node);
    }
}

} // namespace lockscope
