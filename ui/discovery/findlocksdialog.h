// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/search/patternoffer.h"
#include "base/result.h"

#include <QDialog>
#include <QPointer>

class QLabel;
class QProgressBar;
class QPushButton;
class QTreeWidget;

namespace lockscope {

class Deployment;
class MessageStrip;
class ProblemWatch;

/// "Discover key patterns": lists the groups that the watch has seen and the patterns that a sample of the keyspace
/// suggests, and offers to watch only those that are checked. Reads only.
class FindLocksDialog final : public QDialog {
    Q_OBJECT
public:
    /// Begins to look at once. `problems` outlives it.
    FindLocksDialog(Deployment* deployment, const ProblemWatch& problems, QWidget* parent = nullptr);

    void reject() override;

Q_SIGNALS:
    void watchRequested(const QList<QByteArray>& matches); ///< none twice

private:
    void build();
    void buildList();
    void look();
    void showReport(const Result<DiscoveryReport>& report);
    void addPattern(const OfferedPattern& offer);
    void setBusy(bool busy);
    void updateButtons();
    void showLeftOutGroups();
    [[nodiscard]] QList<QByteArray> checkedMatches() const;

    QPointer<Deployment> m_deployment;
    const ProblemWatch& m_problems;
    QLabel* m_summary;
    QLabel* m_leftOut;
    QProgressBar* m_progress;
    MessageStrip* m_message;
    QTreeWidget* m_list;
    QPushButton* m_watch;
    QPushButton* m_again;
    QPushButton* m_close;
    bool m_busy = false;
};

} // namespace lockscope
