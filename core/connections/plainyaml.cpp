// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/plainyaml.h"

#include "connections/savedconnections.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>

#include <optional>
#include <utility>

#include <yaml.h>

namespace lockscope {

namespace {

constexpr int deepestLevel = 32;

/// Builds JSON from the events of libyaml, whose own loader limits neither nesting nor aliases.
class YamlReader {
public:
    explicit YamlReader(QByteArray text)
        : m_text(std::move(text))
    {
        yaml_parser_initialize(&m_parser);
        yaml_parser_set_encoding(&m_parser, YAML_UTF8_ENCODING);
        yaml_parser_set_input_string(
            &m_parser, reinterpret_cast<const unsigned char*>(m_text.constData()), size_t(m_text.size()));
    }
    ~YamlReader()
    {
        yaml_event_delete(&m_event);
        yaml_parser_delete(&m_parser);
    }
    Q_DISABLE_COPY(YamlReader)

    [[nodiscard]] Result<QJsonValue> read();

private:
    /// After an error, every event has the type YAML_NO_EVENT.
    yaml_event_type_t nextEvent();
    /// The value that begins with the current event; none if it is invalid or refused.
    [[nodiscard]] std::optional<QJsonValue> readValue(int level);
    [[nodiscard]] std::optional<QJsonValue> readList(int level);
    [[nodiscard]] std::optional<QJsonValue> readMapping(int level);
    [[nodiscard]] QJsonValue scalar() const;
    [[nodiscard]] qint64 lineOfError() const;

    const QByteArray m_text;
    yaml_parser_t m_parser {};
    yaml_event_t m_event {};
};

yaml_event_type_t YamlReader::nextEvent()
{
    yaml_event_delete(&m_event);
    return yaml_parser_parse(&m_parser, &m_event) != 0 ? m_event.type : YAML_NO_EVENT;
}

Result<QJsonValue> YamlReader::read()
{
    QJsonValue document;
    nextEvent(); // the start of the stream
    while (nextEvent() == YAML_DOCUMENT_START_EVENT) {
        nextEvent();
        // A separator at the end of the file begins an empty document. Any other would be lost.
        const std::optional<QJsonValue> value = readValue(0);
        if (!value || (!document.isNull() && !value->isNull()) || nextEvent() != YAML_DOCUMENT_END_EVENT)
            break;
        if (!value->isNull())
            document = *value;
    }
    if (m_event.type == YAML_STREAM_END_EVENT)
        return document;
    return fail(ErrorKind::Unreadable,
        ConnectionText::tr("line %1 is invalid or uses unsupported YAML syntax").arg(lineOfError()));
}

std::optional<QJsonValue> YamlReader::readValue(int level)
{
    if (m_event.type == YAML_SCALAR_EVENT && !m_event.data.scalar.tag)
        return scalar();
    if (level > deepestLevel)
        return std::nullopt;
    if (m_event.type == YAML_SEQUENCE_START_EVENT && !m_event.data.sequence_start.tag)
        return readList(level);
    if (m_event.type == YAML_MAPPING_START_EVENT && !m_event.data.mapping_start.tag)
        return readMapping(level);
    return std::nullopt;
}

std::optional<QJsonValue> YamlReader::readList(int level)
{
    QJsonArray list;
    while (nextEvent() != YAML_SEQUENCE_END_EVENT) {
        const std::optional<QJsonValue> item = readValue(level + 1);
        if (!item)
            return std::nullopt;
        list.append(*item);
    }
    return QJsonValue(list);
}

std::optional<QJsonValue> YamlReader::readMapping(int level)
{
    QJsonObject object;
    while (nextEvent() != YAML_MAPPING_END_EVENT) {
        if (m_event.type != YAML_SCALAR_EVENT)
            return std::nullopt;
        const QString name = scalar().toString();
        nextEvent();
        const std::optional<QJsonValue> value = readValue(level + 1);
        if (!value)
            return std::nullopt;
        object.insert(name, *value);
    }
    return QJsonValue(object);
}

/// Numbers and switches stay text, so that a password such as `007` or `no` keeps its spelling.
QJsonValue YamlReader::scalar() const
{
    const auto& data = m_event.data.scalar;
    const QString text = QString::fromUtf8(reinterpret_cast<const char*>(data.value), qsizetype(data.length));
    const bool isNull = data.style == YAML_PLAIN_SCALAR_STYLE && (text.isEmpty() || text == u"null" || text == u"~");
    return isNull ? QJsonValue() : QJsonValue(text);
}

qint64 YamlReader::lineOfError() const
{
    if (m_parser.error == YAML_READER_ERROR) // an invalid byte has only an offset
        return m_text.left(qsizetype(m_parser.problem_offset)).count('\n') + 1;
    if (m_parser.error == YAML_NO_ERROR)
        return qint64(m_event.start_mark.line) + 1;
    // A missing colon or quote is noticed only on a later line, and the context is where that text began.
    const QByteArrayView context(m_parser.context);
    const bool isUnfinished = context.endsWith("simple key") || context.endsWith("quoted scalar");
    return qint64((isUnfinished ? m_parser.context_mark : m_parser.problem_mark).line) + 1;
}

} // namespace

Result<QJsonValue> parsePlainYaml(const QByteArray& text)
{
    // In text that was copied from a web page, a no-break space often follows a name. Latin-1 keeps all other bytes.
    static const QRegularExpression noBreakSpace(
        QStringLiteral(R"(^([ -]*\w+:)\xC2\xA0)"), QRegularExpression::MultilineOption);
    return YamlReader(QString::fromLatin1(text).replace(noBreakSpace, QStringLiteral("\\1 ")).toLatin1()).read();
}

} // namespace lockscope
