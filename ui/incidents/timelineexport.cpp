// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/timelineexport.h"

#include "base/files/savefile.h"
#include "base/text/bytetext.h"
#include "common/clipboard.h"
#include "common/presentation.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/savedialog.h"

#include <QDateTime>
#include <QMenu>
#include <QPushButton>

#include <utility>

namespace lockscope {

namespace {

constexpr qsizetype mostCopiedEntries = 30;
constexpr qsizetype mostExportedEntries = 1000;

} // namespace

TimelineExport::TimelineExport(ReportMaker makeReport, QWidget* parent)
    : QWidget(parent)
    , m_makeReport(std::move(makeReport))
    , m_menu(new QMenu(this))
{
    auto* copy = new QPushButton(tr("Copy"), this);
    copy->setObjectName(QStringLiteral("copyTimeline"));
    copy->setToolTip(tr("Copy what this page says, without tokens"));
    auto* save = new QPushButton(tr("E&xport"), this);
    save->setObjectName(QStringLiteral("exportTimeline"));
    save->setMenu(m_menu);
    m_menu->setObjectName(QStringLiteral("timelineExport"));
    addParts(flushLayout<QHBoxLayout>(this), { copy, save });

    connect(m_menu, &QMenu::aboutToShow, this, &TimelineExport::fillMenu);
    connect(copy, &QPushButton::clicked, this, [this] {
        copyText(pageReportText(m_makeReport(mostCopiedEntries)));
        Q_EMIT succeeded(tr("The page was copied as text."));
    });
}

void TimelineExport::setSelected(const TimelineEntry& entry, const LockSubject& locks)
{
    m_entry = entry;
    m_locks = locks;
}

void TimelineExport::fillMenu()
{
    m_menu->clear();
    m_menu->addAction(tr("T&his page as HTML or text…"), this, &TimelineExport::askForFile);

    const std::shared_ptr<const ProblemListEntry> finding = m_entry.finding;
    QAction* incident
        = m_menu->addAction(tr("The selected &incident as HTML, Markdown or JSON…"), this, [this, finding] {
              if (finding && finding->incident)
                  Q_EMIT incidentRequested(*finding->incident);
          });
    incident->setObjectName(QStringLiteral("exportRecordedIncident"));
    incident->setEnabled(finding && finding->incident && !Presentation::isOn()); // it names clients

    m_menu->addSeparator();
    addCopyActions();
}

void TimelineExport::addCopyActions()
{
    const auto add = [this](const QString& title, const QString& text) {
        if (!text.isEmpty())
            m_menu->addAction(title, this, [text] { copyText(text); })->setObjectName(QStringLiteral("copyText"));
    };

    QStringList keys;
    for (const LockSubject::Lock& lock : std::as_const(m_locks.locks))
        keys += displayText(lock.key);
    add(tr("Copy the keys"), keys.join(u'\n'));
    if (!m_entry.finding || Presentation::isOn()) // commands name the server
        return;

    const Notice alert = m_entry.finding->alerts.value(0);
    add(tr("Copy the command to inspect"), alert.look);
    add(tr("Copy the command to diagnose"), alert.diagnose);
    add(tr("Copy the command to trace"), alert.trace);
    add(tr("Copy the command to fix"), alert.state == NoticeState::Resolved ? QString() : alert.mend);
}

// The file describes what was on screen at the click, however long the dialog stays open.
void TimelineExport::askForFile()
{
    const SaveRequest request { tr("Export the page"), tr("HTML or text (*.html *.txt)"), QStringLiteral("html"),
        QDateTime::currentDateTime().toString(u"'incidents-'yyyyMMdd-HHmm'.html'") };
    openSaveDialog(this, request, [this, report = m_makeReport(mostExportedEntries)](const QString& file) {
        if (const Status saved = saveFile(file, pageReportFile(report, file)))
            Q_EMIT succeeded(tr("The page was saved as %1.").arg(file));
        else
            Q_EMIT failed(saved.error());
    });
}

} // namespace lockscope
