// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/capabilitycard.h"

#include "common/style/stylemetrics.h"
#include "common/style/theme.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "doctor/findingcard.h"
#include "errors/errortext.h"
#include "reports/doctorreporttext.h"

#include <QGridLayout>
#include <QLabel>

namespace lockscope {

namespace {

void addRow(QGridLayout* grid, const Capability& capability)
{
    const int row = grid->rowCount();
    auto* state = new Badge;
    const bool isMissing = capability.state == CapabilityState::Missing;
    state->setState(isMissing && capability.isNeeded ? Tone::Warning
            : isMissing                              ? Tone::Info
                                                     : Tone::Neutral,
        isMissing ? QStringLiteral("close") : QStringLiteral("help"), capabilityStateText(capability.state));
    auto* title = textLabel(capability.title);
    QFont font = title->font();
    font.setWeight(QFont::DemiBold);
    title->setFont(font);
    auto* texts = spacedLayout<QVBoxLayout>(1);
    texts->addWidget(textLabel(capitalized(capability.consequence)));
    if (!capability.reason.isEmpty()) {
        QLabel* reason = textLabel(capability.reason);
        reason->setForegroundRole(QPalette::PlaceholderText);
        texts->addWidget(reason);
    }
    grid->addWidget(state, row, 0, Qt::AlignTop | Qt::AlignLeft);
    grid->addWidget(title, row, 1, Qt::AlignTop);
    grid->addLayout(texts, row, 2);
}

} // namespace

CapabilityCard::CapabilityCard(const NodeCapabilities& node, QWidget* parent)
    : QFrame(parent)
{
    QStringList allowed;
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(14);
    grid->setVerticalSpacing(10);
    grid->setColumnStretch(2, 1);
    for (const Capability& capability : node.capabilities) {
        if (capability.state == CapabilityState::Available)
            allowed.append(capability.title);
        else
            addRow(grid, capability);
    }
    auto* title = textLabel(node.node + QStringLiteral("  \u00b7  ") + nodeText(node));
    QFont font = title->font();
    font.setWeight(QFont::DemiBold);
    title->setFont(font);
    auto* layout = addParts(
        paddedLayout<QVBoxLayout>(this, { widePaneMargin, tightMargin, 0, paneMargin }, 10), { title, grid });
    QLabel* rest
        = textLabel(tr("Allowed: %1").arg(allowed.isEmpty() ? tr("nothing") : allowed.join(QStringLiteral(", "))));
    rest->setForegroundRole(QPalette::PlaceholderText);
    layout->addWidget(rest);
    setAccessibleName(tr("Permissions on %1").arg(node.node));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
}

} // namespace lockscope
