// SPDX-License-Identifier: GPL-3.0-or-later
#include "board/wallboard.h"

#include "assessment/problemtext.h"
#include "base/async/singleshot.h"
#include "base/async/workerpool.h"
#include "base/durationtext.h"
#include "board/boardfigure.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/selectedperiod.h"
#include "common/sessiontrace.h"
#include "common/style/stylemetrics.h"
#include "common/urgencytone.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "locks/status/coverage.h"
#include "locks/status/health.h"
#include "locktable/locktablemodel.h"

#include <QKeyEvent>
#include <QLabel>
#include <QLocale>
#include <QScreen>
#include <QTime>

namespace lockscope {

namespace {

constexpr auto boardPause = 1s;

QString number(quint64 count) { return QLocale().toString(qulonglong(count)); }

} // namespace

WallBoard::WallBoard(const Session& session, const LockTableModel& model, QWidget* parent)
    : QWidget(parent, Qt::Window)
    , m_session(session)
    , m_model(model)
    , m_title(new QLabel(this))
    , m_clock(new QLabel(this))
    , m_held(new BoardFigure(tr("Locks held"), this))
    , m_problems(new BoardFigure(tr("Problems"), this))
    , m_blocked(new BoardFigure(tr("Blocked clients"), this))
    , m_picture(new BoardFigure(tr("Status"), this))
{
    setObjectName(QStringLiteral("wallBoard"));
    setWindowTitle(tr("Wall board"));
    // Some desktops leave the size to the program.
    setGeometry((parent ? parent : this)->screen()->geometry());
    setWindowState(Qt::WindowFullScreen);
    m_held->setObjectName(QStringLiteral("boardHeld"));
    m_problems->setObjectName(QStringLiteral("boardProblems"));
    m_blocked->setObjectName(QStringLiteral("boardBlocked"));
    m_picture->setObjectName(QStringLiteral("boardStatus"));
    for (QLabel* line : { m_title, m_clock }) {
        line->setTextFormat(Qt::PlainText);
        line->setForegroundRole(QPalette::PlaceholderText);
        scaleFont(line, 2);
    }
    m_title->setMinimumWidth(1);
    auto* header = addParts(new QHBoxLayout, { { m_title, 1 }, m_clock });
    auto* upper = addParts(new QHBoxLayout, { { m_problems, 1 }, { m_blocked, 1 } });
    auto* lower = addParts(new QHBoxLayout, { { m_held, 1 }, { m_picture, 1 } });
    addParts(paddedLayout<QVBoxLayout>(this, { pageMargin, widePaneMargin, pageMargin, pageMargin }, 24),
        { header, { upper, 1 }, { lower, 1 } });
    setUpSingleShot(m_next, this, &WallBoard::count);
    connect(&session, &Session::statusChanged, this, &WallBoard::showPicture);
    connect(&session.trace(), &SessionTrace::tallyChanged, this, &WallBoard::showProblems);
    connect(&session.trace().problems(), &ProblemWatch::changed, this, &WallBoard::showProblems);
    showProblems();
    showPicture();
    count();
}

void WallBoard::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape)
        close();
    else
        QWidget::keyPressEvent(event);
}

void WallBoard::count()
{
    runInPool<LockCensus>(this, m_model.census(), countFigures, [this](const LockCensus& census) {
        showFigures(census.result);
        showPicture();
        m_next.start(boardPause);
    });
}

void WallBoard::showFigures(const LockFigures& figures)
{
    const WatchStatus& status = m_session.status();
    m_clock->setText(QTime::currentTime().toString(QStringLiteral("HH:mm:ss")));
    // What was true before the link was lost is no figure of now.
    const Health health = healthOf(status);
    if (!isCurrent(health))
        return m_held->show(QStringLiteral("?"), Tone::Neutral);
    const QString remark = health != Health::Live ? tr("so far")
        : status.hasDroppedChanges                ? tr("some changes were not read")
        : status.sampledOut > 0                   ? tr("large groups of similar keys were sampled")
                                                  : QString();
    if (const qint64 quietSinceMs = m_session.trace().tally().quietSinceMs; quietSinceMs != 0)
        m_held->show(number(figures.locks), Tone::Warning, tr("quiet since %1").arg(wallSecondText(quietSinceMs)));
    else
        m_held->show(number(figures.locks), Tone::Neutral, remark);
}

void WallBoard::showProblems()
{
    const ProblemTally& tally = m_session.trace().tally();
    const std::vector<Problem>& problems = m_session.trace().problems().diagnosis().problems;
    const QString remark = tally.state == ProblemTally::State::Incomplete ? tr("so far") : QString();
    if (tally.problems > 0 && !problems.empty()) {
        m_problems->show(problemCountText(tally), urgencyTone(tally.worst),
            tr("%1: %2").arg(problemTitle(problems.front()), problemSubject(problems.front())));
    } else {
        m_problems->show(problemCountText(tally), Tone::Neutral, remark);
    }
    m_blocked->show(blockedCountText(tally), tally.blocked > 0 ? Tone::Danger : Tone::Neutral, remark);
}

void WallBoard::showPicture()
{
    const WatchStatus& status = m_session.status();
    const Deployment* deployment = m_session.deployment();
    m_title->setText(deployment ? presentable(m_session.serverTitle()) : QString());
    const QString since = status.gapSinceMs > 0 ? wallTimeText(status.gapSinceMs).section(u'.', 0, 0) : QString();
    const Health health = deployment ? healthOf(status) : Health::Disconnected;
    switch (health) {
    case Health::Silent:
        return m_picture->show(tr("No reply"), Tone::Danger,
            tr("the data is %1 old").arg(durationText(silenceOf(status, SystemClock::instance().now()))));
    case Health::Rescanning:
        return m_picture->show(tr("Rescanning"), Tone::Warning, tr("changes made since %1 may be missing").arg(since));
    case Health::Scanning:
        return m_picture->show(tr("Scanning"), Tone::Warning, tr("the first scan is not complete"));
    case Health::Partial:
        // The details name servers, which a presentation hides.
        return m_picture->show(tr("Incomplete"), Tone::Warning,
            Presentation::isOn() ? tr("some keys cannot be read") : coverageOf(status).summary());
    case Health::Live:
        return m_picture->show(tr("Live"), Tone::Neutral);
    default:
        m_picture->show(tr("No connection"), Tone::Danger, since.isEmpty() ? QString() : tr("since %1").arg(since));
    }
}

} // namespace lockscope
