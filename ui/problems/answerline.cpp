// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/answerline.h"

#include "common/style/stylemetrics.h"
#include "common/widgets/announce.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/labels.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/shortening.h"
#include "deployment/traceflow.h"
#include "problems/answerpaint.h"
#include "problems/problemlist.h"

#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>

namespace lockscope {

namespace {

void setAnswerColor(QWidget& widget, QPalette::ColorRole role, const QColor& color)
{
    if (widget.palette().color(role) == color)
        return;

    QPalette colors;
    colors.setColor(role, color);
    widget.setPalette(colors);
}

void keepAnswerRoom(QWidget& widget)
{
    QSizePolicy policy = widget.sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    widget.setSizePolicy(policy);
}

} // namespace

AnswerLine::AnswerLine(ProblemList& entries, TraceFlow& flow, QWidget* parent)
    : QWidget(parent)
    , m_entries(entries)
    , m_flow(flow)
    , m_title(new QLabel(this))
    , m_sentence(new ElidedLabel(this))
    , m_progress(mutedLabel({}, this))
    , m_stop(new QPushButton(tr("Stop"), this))
    , m_diagnose(new QPushButton(tr("Diagnose"), this))
    , m_more(new QToolButton(this))
    , m_show(new QPushButton(tr("Show"), this))
{
    build();

    connect(&entries, &ProblemList::refreshed, this, &AnswerLine::refresh);
    connect(m_show, &QPushButton::clicked, this, [this] { m_entries.showLine(0); });
    connect(m_diagnose, &QPushButton::clicked, &entries, &ProblemList::diagnoseRequested);
    connect(m_more, &QToolButton::clicked, &entries, &ProblemList::timelineRequested);

    connect(&flow, &TraceFlow::changed, this, &AnswerLine::refreshTrace);
    connect(&flow, &TraceFlow::reportChanged, this, &AnswerLine::refreshTrace);
    connect(m_stop, &QPushButton::clicked, &flow, &TraceFlow::cancel);
    refresh();
    refreshTrace();
}

void AnswerLine::build()
{
    setObjectName(QStringLiteral("answerLine"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setFocusPolicy(Qt::TabFocus);

    m_title->setObjectName(QStringLiteral("answerTitle"));
    m_title->setTextFormat(Qt::PlainText);
    makeBold(m_title);
    m_sentence->setObjectName(QStringLiteral("answerSentence"));
    markShortened(m_sentence); // it names keys
    m_sentence->setSizePolicy(m_title->sizePolicy()); // so that both have one baseline
    m_more->setObjectName(QStringLiteral("moreAnswers"));
    m_more->setAutoRaise(true);
    m_more->setFocusPolicy(Qt::TabFocus);
    m_more->setToolTip(tr("Show all findings on the Incidents page"));
    m_show->setObjectName(QStringLiteral("showAnswer"));
    m_progress->setObjectName(QStringLiteral("traceProgress"));
    m_stop->setObjectName(QStringLiteral("stopTrace"));
    m_stop->setAccessibleName(tr("Stop the trace"));
    m_diagnose->setObjectName(QStringLiteral("diagnoseAnswer"));

    // The buttons are laid out from the right, so each keeps its place if those after it keep their room. Stop and
    // Diagnose are never offered together.
    keepAnswerRoom(*m_more);
    keepAnswerRoom(*m_show);
    addParts(paddedLayout<QHBoxLayout>(this, { answerTextLeft, 0, answerMargin, dividerWidth }, answerGap),
        { m_title, { m_sentence, 1 }, m_progress, m_stop, m_diagnose, m_more, m_show });
}

QSize AnswerLine::sizeHint() const { return { 0, answerHeight(fontMetrics()) }; }

void AnswerLine::refresh()
{
    const ProblemLine* first = m_entries.line(0);
    const ProblemCells cells = first ? first->cells() : ProblemCells();
    if (const Tone tone = first ? first->tone() : Tone::Neutral; std::exchange(m_tone, tone) != tone)
        update();

    m_title->setText(cells.verdict);
    setAnswerColor(*m_title, QPalette::WindowText, answerTitleColor(m_tone));
    m_sentence->setText(cells.sentence);
    m_sentence->setToolTip(
        plainTip(first && !first->isNote() ? QString(cells.sentence + u"\n\n" + cells.explanation) : cells.sentence));

    const bool canShow = first && first->canShow();
    const bool canDiagnose = first && first->isNote() && cells.offersDiagnose;
    if ((!canShow && m_show->hasFocus()) || (!canDiagnose && m_diagnose->hasFocus()))
        setFocus(Qt::OtherFocusReason); // Qt would pass it on to the list, which selects a lock
    m_show->setVisible(canShow);
    m_diagnose->setVisible(canDiagnose);
    refreshMore();

    // Times and counts change every second, and are no news.
    const QString spoken = cells.sentence.isEmpty() ? cells.verdict : tr("%1: %2").arg(cells.verdict, cells.sentence);
    if (spoken != accessibleName())
        setAccessibleName(spoken);
    const std::pair statement(first ? first->row.id : QByteArray(), cells.verdict);
    if (isVisible() && first && std::exchange(m_announced, statement) != statement)
        announce(*this, spoken);
}

void AnswerLine::refreshMore()
{
    const int others = m_entries.count() - 1;
    Tone worst = Tone::Neutral;
    for (int i = 1; i < m_entries.count(); ++i) {
        if (const Tone tone = m_entries.line(i)->tone(); tone >= Tone::Warning)
            worst = std::max(worst, tone);
    }

    if (others <= 0 && m_more->hasFocus())
        setFocus(Qt::OtherFocusReason);
    const QString count = tr("%Ln more", "findings", std::max(others, 0));
    m_more->setText(count);

    // The button has room for at least two digits, so that its neighbors stay in place.
    const auto widthOf = [this](const QString& text) { return m_more->fontMetrics().size(0, text).width(); };
    const int padding = m_more->sizeHint().width() - widthOf(m_more->text());
    m_more->setFixedWidth(widthOf(tr("%Ln more", "findings", std::max(others, 99))) + padding);

    m_more->setAccessibleName(count);
    m_more->setVisible(others > 0);
    setAnswerColor(*m_more, QPalette::ButtonText, currentColors().tone(worst));
}

void AnswerLine::refreshTrace()
{
    const bool isRunning = m_flow.step() == TraceFlow::Step::Running;
    const qint64 totalMs = std::max<qint64>(m_flow.request().duration.count(), 1);
    const qint64 doneMs = isRunning && m_flow.report() ? std::min(m_flow.report()->durationMs, totalMs) : 0;

    if (!isRunning && m_stop->hasFocus())
        setFocus(Qt::OtherFocusReason);
    m_progress->setText(tr("Tracing, %1 of %2 s").arg(doneMs / 1000).arg(totalMs / 1000));
    // The sentence keeps its room while the seconds get more digits.
    m_progress->setMinimumWidth(
        fontMetrics().horizontalAdvance(tr("Tracing, %1 of %2 s").arg(totalMs / 1000).arg(totalMs / 1000)) + 2);
    m_progress->setVisible(isRunning);
    m_stop->setVisible(isRunning);
    m_tracedShare = double(doneMs) / double(totalMs);
    update();
}

void AnswerLine::chooseFirst()
{
    window()->setAttribute(Qt::WA_KeyboardFocusChange); // or the focus would not be marked
    m_entries.setAimedAt(false); // the user asks for the worst entry
    setFocus(Qt::ShortcutFocusReason);
    m_entries.choose(0);
}

bool AnswerLine::event(QEvent* event)
{
    switch (event->type()) {
    case QEvent::Enter:
    case QEvent::Leave:
        m_entries.setAimedAt(event->type() == QEvent::Enter);
        break;
    case QEvent::Show:
    case QEvent::PaletteChange:
        QMetaObject::invokeMethod(this, &AnswerLine::refresh, Qt::QueuedConnection);
        break;
    default:
        break;
    }
    return QWidget::event(event);
}

void AnswerLine::paintEvent(QPaintEvent* /*event*/)
{
    constexpr int progressHeight = 2;
    QPainter painter(this);
    paintAnswerGround(painter, rect(), m_tone);
    painter.fillRect(
        0, height() - progressHeight, qRound(width() * m_tracedShare), progressHeight, currentColors().link);

    if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
        painter.setPen(currentColors().link);
        painter.drawRect(rect().adjusted(0, 0, -1, -1));
    }
}

void AnswerLine::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if (key == Qt::Key_Down && m_entries.count() > 1) {
        Q_EMIT m_entries.timelineRequested();
    } else if (key == Qt::Key_F10 && event->modifiers() == Qt::ShiftModifier) {
        m_entries.requestMenu(0, mapToGlobal(rect().bottomLeft()));
    } else if (hasFocus() && (key == Qt::Key_Return || key == Qt::Key_Enter)) {
        m_entries.openHistory(0);
    } else if (hasFocus() && key == Qt::Key_Space) {
        m_entries.showLine(0);
    } else {
        QWidget::keyPressEvent(event);
    }
}

void AnswerLine::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton)
        m_entries.openHistory(0);
}

void AnswerLine::contextMenuEvent(QContextMenuEvent* event) { m_entries.requestMenu(0, event->globalPos()); }

} // namespace lockscope
