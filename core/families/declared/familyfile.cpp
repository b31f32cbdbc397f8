// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/declared/familyfile.h"
#include "families/declared/familyfiletext.h"

#include "base/config/conftext.h"
#include "base/files/textfile.h"
#include "base/text/bytetext.h"
#include "base/text/letters.h"
#include "families/declared/familysection.h"
#include "families/familyregistry.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype longestLine = 8192;

bool isSectionName(QByteArrayView name)
{
    const auto allowed = [](char c) { return isLetter(c) || isDigit(c) || c == '-' || c == '_' || c == '.'; };
    return !name.isEmpty() && name.size() <= 40 && std::all_of(name.begin(), name.end(), allowed);
}

class Parser {
public:
    explicit Parser(QString fileName, bool isShipped = false, bool isChecked = true)
        : m_fileName(std::move(fileName))
        , m_isShipped(isShipped)
        , m_isChecked(isChecked)
    {
    }
    [[nodiscard]] FamilyFileContents parse(const QByteArray& text);

private:
    void beginSection(QByteArrayView line);
    void beginGroup(const QByteArray& name);
    void endSection();
    void readEntry(const ConfLine<QByteArrayView>& line);
    void checkNames();
    void addFault(int line, const QString& message) { m_contents.faults.append({ line, message }); }
    /// Every further section would repeat the message.
    void addLimitFault(const QString& message);

    const QString m_fileName;
    const bool m_isShipped; // no other families are known yet
    const bool m_isChecked;
    FamilyFileContents m_contents;
    std::unique_ptr<FamilySection> m_section;
    bool m_skipping = false; // the entries of a section that cannot be read
    int m_line = 0;
    int m_groupPatterns = 0;
};

FamilyFileContents Parser::parse(const QByteArray& text)
{
    if (text.size() > maximumFamilyFileBytes) {
        addFault(1, FamilyFileText::tr("the file is larger than 1 MiB"));
        return std::move(m_contents);
    }
    for (const ConfLine<QByteArrayView>& line : readConfLines(text)) {
        if (line.kind == ConfLineKind::Comment)
            continue;
        m_line = line.number;
        if (line.text.size() > longestLine)
            addFault(m_line, FamilyFileText::tr("the line is longer than 8192 bytes"));
        else if (line.kind == ConfLineKind::Header)
            beginSection(line.text);
        else
            readEntry(line);
        if (m_groupPatterns > maximumGroupPatterns) {
            addFault(m_line,
                FamilyFileText::tr("the groups have more than %1 'key' patterns. Use * to cover several keys with one "
                                   "pattern")
                    .arg(maximumGroupPatterns));
            break;
        }
    }
    endSection();
    if (!m_isShipped)
        checkNames();
    sortByLine(m_contents.faults);
    sortByLine(m_contents.doubts);
    return std::move(m_contents);
}

void Parser::addLimitFault(const QString& message)
{
    if (!std::ranges::contains(m_contents.faults, message, &FamilyFileFault::message))
        addFault(m_line, message);
}

void Parser::checkNames()
{
    QList<QByteArray> names = FamilyRegistry::builtIn().names();
    for (const FamilyDeclaration& family : m_contents.families) {
        if (FamilyRegistry::builtIn().isReserved(family.name))
            addFault(family.line,
                FamilyFileText::tr("'%1' is a built-in family: choose another name")
                    .arg(QString::fromLatin1(family.name)));
        names.append(family.name);
    }
    for (const OwnerPattern& owner : std::as_const(m_contents.owners)) {
        for (const QByteArray& name : owner.families) {
            if (!names.contains(name))
                addFault(owner.line, FamilyFileText::tr("unknown family '%1'").arg(displayText(name, 40)));
        }
    }
}

void Parser::beginSection(QByteArrayView line)
{
    endSection();
    m_skipping = true;
    line = withoutComment(line);
    const QByteArrayView inside = line.endsWith(']') ? line.sliced(1, line.size() - 2).trimmed() : QByteArrayView();
    const qsizetype blank = inside.indexOf(' ');
    const QByteArrayView kind = inside.first(std::max<qsizetype>(blank, 0));
    const QByteArray name = inside.sliced(blank + 1).trimmed().toByteArray();
    // parseLibrarySections() reads these.
    if (m_isShipped && kind == QByteArrayView("library"))
        return;
    const bool isGroup = kind == QByteArrayView("group");
    if (blank < 0 || (kind != QByteArrayView("family") && kind != QByteArrayView("owner") && !isGroup)
        || !isSectionName(name))
        return addFault(m_line,
            FamilyFileText::tr("a section header must be [family NAME], [group NAME] or [owner NAME]. NAME can contain "
                               "up to 40 letters, digits, hyphens, underscores or periods"));
    if (isGroup)
        return beginGroup(name);
    const bool isFamily = kind == QByteArrayView("family");
    const auto same = std::ranges::find(m_contents.families, name, &FamilyDeclaration::name);
    if (isFamily && same != m_contents.families.end())
        return addFault(m_line,
            FamilyFileText::tr("the family '%1' is already declared on line %2")
                .arg(QString::fromLatin1(name))
                .arg(same->line));
    if (isFamily && m_contents.families.size() == maximumDeclaredFamilies)
        return addLimitFault(
            FamilyFileText::tr("the file declares more than %1 families").arg(maximumDeclaredFamilies));
    m_skipping = false;
    m_section = std::make_unique<FamilySection>(
        isFamily ? FamilySection::Kind::Family : FamilySection::Kind::Owner, name, m_line, m_fileName);
    if (!m_isChecked)
        m_section->skipChecks();
}

void Parser::beginGroup(const QByteArray& name)
{
    const auto same = std::ranges::find(m_contents.groups, name, &GroupDeclaration::name);
    if (same != m_contents.groups.end())
        return addFault(m_line,
            FamilyFileText::tr("the group '%1' is already declared on line %2")
                .arg(QString::fromLatin1(name))
                .arg(same->line));
    if (m_contents.groups.size() == maximumDeclaredGroups)
        return addLimitFault(FamilyFileText::tr("the file declares more than %1 groups").arg(maximumDeclaredGroups));
    m_skipping = false;
    m_section = std::make_unique<FamilySection>(FamilySection::Kind::Group, name, m_line, m_fileName);
}

void Parser::endSection()
{
    if (!m_section)
        return;
    const auto section = std::move(m_section);
    section->finish();
    m_contents.faults += section->faults();
    m_contents.doubts += section->doubts();
    // Also one with faults: what follows can then be compared with its name. Nobody uses a file with faults.
    if (section->kind() == FamilySection::Kind::Family)
        m_contents.families.push_back(section->takeFamily());
    else if (section->kind() == FamilySection::Kind::Group)
        m_contents.groups.push_back(section->takeGroup());
    else
        m_contents.owners += section->owners();
}

void Parser::readEntry(const ConfLine<QByteArrayView>& line)
{
    if (m_skipping)
        return;
    if (line.kind == ConfLineKind::Malformed)
        return addFault(m_line, FamilyFileText::tr("expected KEY = VALUE, [SECTION] or a # comment"));
    if (!m_section)
        return addFault(m_line,
            FamilyFileText::tr("this line is outside any section; add a header such as [family NAME] above it"));
    if (m_section->kind() == FamilySection::Kind::Group && line.key == QByteArrayView("key"))
        ++m_groupPatterns;
    m_section->readEntry(m_line, line.key, line.value);
}

} // namespace

FamilyFileContents parseFamilyFile(const QByteArray& text, const QString& fileName)
{
    return Parser(fileName).parse(plainText(text));
}

FamilyFileContents parseShippedFamilies(const QByteArray& text, bool isChecked)
{
    return Parser(QStringLiteral("shipped.conf"), true, isChecked).parse(text);
}

} // namespace lockscope
