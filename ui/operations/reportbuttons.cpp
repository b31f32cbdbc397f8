// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/reportbuttons.h"

#include "base/files/savefile.h"
#include "common/clipboard.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/savedialog.h"
#include "reports/csvfield.h"
#include "reports/releasereport.h"

#include <QPushButton>

namespace lockscope {

ReportButtons::ReportButtons(QWidget* parent)
    : QWidget(parent)
{
    auto* copy = new QPushButton(tr("Cop&y report"), this);
    auto* save = new QPushButton(tr("&Save report\u2026"), this);
    auto* layout = flushLayout<QHBoxLayout>(this);
    for (QPushButton* button : { copy, save }) {
        button->setAutoDefault(false);
        layout->addWidget(button);
    }
    copy->setToolTip(tr("Copies the report as CSV, with fingerprints instead of tokens"));
    connect(copy, &QPushButton::clicked, this,
        [this] { copyText(QString::fromUtf8(releaseReportCsv(m_request, results()))); });
    connect(save, &QPushButton::clicked, this, &ReportButtons::chooseFile);
    hide();
}

void ReportButtons::setReport(const ForceReleaseRequest& request, const ReleaseReview& review)
{
    m_request = request;
    m_review = &review;
    setVisible(review.finished());
}

QList<ForceReleaseResult> ReportButtons::results() const
{
    return m_review ? m_review->results() : QList<ForceReleaseResult>();
}

Status ReportButtons::saveTo(const QString& file) const
{
    const bool isJson = file.endsWith(QLatin1StringView(".json"));
    const QByteArray bytes
        = isJson ? releaseReportJson(m_request, results()) : csvFile(releaseReportCsv(m_request, results()));
    return saveFile(file, bytes);
}

void ReportButtons::chooseFile()
{
    const SaveRequest request { tr("Save report"), tr("CSV (*.csv);;JSON (*.json)"), QStringLiteral("csv"),
        QStringLiteral("lockscope-release.csv") };
    openSaveDialog(this, request, [this](const QString& file) {
        if (const Status saved = saveTo(file); !saved)
            Q_EMIT failed(saved.error());
    });
}

} // namespace lockscope
