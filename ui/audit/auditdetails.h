// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"
#include "common/nextholders.h"

#include <QScrollArea>

#include <vector>

class QLabel;

namespace lockscope {

/// Everything that one entry says, a line a fact; lines without a fact are not shown.
class AuditDetails final : public QScrollArea {
    Q_OBJECT
public:
    explicit AuditDetails(QWidget* parent = nullptr);
    void showEntry(const AuditEntry* entry, const NextHolders& names); ///< null: nothing is selected

private:
    QWidget* m_facts;
    std::vector<QLabel*> m_titles;
    std::vector<QLabel*> m_values;
};

} // namespace lockscope
