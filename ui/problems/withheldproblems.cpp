// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/withheldproblems.h"

#include "assessment/problemtext.h"
#include "common/style/icons.h"
#include "common/urgencytone.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "problems/problemlist.h"

#include <QPainter>

namespace lockscope {

namespace {

constexpr qsizetype mostNamedWithheldProblems = 10;
constexpr int withheldProblemsPadding = 7;
constexpr int withheldProblemsIconSize = 14;
constexpr int withheldProblemsTextLeft = 2 * withheldProblemsPadding + withheldProblemsIconSize;
/// The problems get their lines as soon as the pointer leaves the list, which is before it reaches the banner.
constexpr std::chrono::seconds withheldProblemsLinger { 3 };

} // namespace

WithheldProblems::WithheldProblems(ProblemList& problems, QWidget* parent)
    : QAbstractButton(parent)
    , m_problems(problems)
{
    setObjectName(QStringLiteral("withheldProblems"));
    setAccessibleName(tr("New problems: %L1").arg(0));
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    setFocusPolicy(Qt::NoFocus); // "Go to the problems" does the same by keyboard
    setCursor(Qt::PointingHandCursor);
    hide();

    m_linger.setInterval(withheldProblemsLinger);
    connect(&m_linger, &QTimer::timeout, this, [this] {
        if (!underMouse())
            dismiss();
    });
    connect(&problems, &ProblemList::refreshed, this, &WithheldProblems::refresh);
    connect(this, &QAbstractButton::clicked, this, [this] {
        m_problems.choose(m_announced.value(0));
        dismiss();
    });
}

void WithheldProblems::refresh()
{
    if (QByteArrayList withheld = m_problems.withheldProblems(); !withheld.isEmpty()) {
        m_announced = std::move(withheld);
        m_linger.stop();
    } else {
        m_announced.removeIf([this](const QByteArray& id) { return !m_problems.currentProblem(id); });
        if (m_announced.isEmpty())
            return dismiss();
        if (!m_linger.isActive())
            m_linger.start();
    }

    QStringList lines;
    for (const QByteArray& id : m_announced.mid(0, mostNamedWithheldProblems)) {
        const Problem& problem = *m_problems.currentProblem(id);
        if (lines.isEmpty())
            m_tone = urgencyTone(urgencyOf(problem));
        lines += tr("%1: %2").arg(problemTitle(problem.kind, urgencyOf(problem)), problemSubject(problem));
    }
    if (m_announced.size() > lines.size())
        lines += tr("and %L1 more").arg(m_announced.size() - lines.size());

    const QString title = tr("New problems: %L1").arg(m_announced.size());
    // A key must not define a shortcut.
    setText(QString(title + u" \u00b7 " + lines.constFirst()).replace(u'&', QStringLiteral("&&")));
    setAccessibleName(title + u'\n' + lines.join(u'\n'));
    setToolTip(plainTip(lines.join(u'\n')));
    show();
}

void WithheldProblems::dismiss()
{
    m_announced.clear();
    m_linger.stop();
    hide();
}

QSize WithheldProblems::sizeHint() const
{
    // The advance is rounded, and a text that lacks a fraction of a pixel is elided.
    return { withheldProblemsTextLeft + fontMetrics().horizontalAdvance(text()) + 1 + withheldProblemsPadding,
        fontMetrics().height() + 8 };
}

QSize WithheldProblems::minimumSizeHint() const { return { withheldProblemsTextLeft, sizeHint().height() }; }

void WithheldProblems::paintEvent(QPaintEvent*)
{
    const QColor color = currentColors().tone(m_tone);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(color);
    painter.setBrush(currentColors().ground(m_tone));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    painter.drawPixmap(withheldProblemsPadding, (height() - withheldProblemsIconSize) / 2,
        tintedPixmap(toneIcon(m_tone), color, withheldProblemsIconSize, devicePixelRatioF()));

    const QRect area = rect().adjusted(withheldProblemsTextLeft, 0, -withheldProblemsPadding, 0);
    painter.drawText(area, int(Qt::AlignVCenter) | Qt::TextHideMnemonic,
        fontMetrics().elidedText(text(), Qt::ElideMiddle, area.width(), Qt::TextShowMnemonic));
}

} // namespace lockscope
