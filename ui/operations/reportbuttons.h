// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releasereview.h"

#include <QWidget>

namespace lockscope {

/// Copies or saves what came of an act. Hidden until there is something.
class ReportButtons final : public QWidget {
    Q_OBJECT
public:
    explicit ReportButtons(QWidget* parent = nullptr);
    /// `review` outlives this widget. Its results are copied only when the operator asks for the report.
    void setReport(const ForceReleaseRequest& request, const ReleaseReview& review);
    /// As CSV, or as JSON for a name that ends in .json. Errors: Storage.
    [[nodiscard]] Status saveTo(const QString& file) const;

Q_SIGNALS:
    void failed(const lockscope::Error& error);

private:
    [[nodiscard]] QList<ForceReleaseResult> results() const;
    void chooseFile();

    ForceReleaseRequest m_request;
    const ReleaseReview* m_review = nullptr;
};

} // namespace lockscope
