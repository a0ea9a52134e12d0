package org.tallystick.gateway.fix.message;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.tallystick.codecs.schema.WireSchema;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;
import quickfix.ConfigError;
import quickfix.DataDictionary;

/** The dictionary of the gateway in the form of QuickFIX: the stock one of FIX 4.4, with the tags and messages that it lacks. */
public final class FixDictionary {
    private static final String LOGON = "message[@name='Logon']";
    private static final String SECURITY = "message[@name='SecurityList']/group";
    private static final String LIST = "message[@name='NewOrderList']";
    private static final String REPORT = "message[@name='ExecutionReport']";
    private static final String QUOTE = "message[@name='MassQuote']";
    private static final String QUOTE_ACK = "message[@name='MassQuoteAcknowledgement']";
    private static final String MMP_ID = "MmpReqID";
    private static final String NAME = "name";
    private static final String INT = "INT";
    private static final String QTY = "QTY";
    private static final String BOOLEAN = "BOOLEAN";

    private final Document document;
    private final Map<String, Element> found = new HashMap<>();

    private FixDictionary() throws IOException, ParserConfigurationException, SAXException {
        try (InputStream stock = DataDictionary.class.getResourceAsStream("/FIX44.xml")) {
            document = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(stock);
        }
    }

    /** The dictionary file. */
    public static String xml() {
        try {
            FixDictionary dictionary = new FixDictionary();
            dictionary.extend();
            TransformerFactory factory = TransformerFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            Transformer writer = factory.newTransformer();
            writer.setOutputProperty(OutputKeys.OMIT_XML_DECLARATION, "yes");
            StringWriter text = new StringWriter();
            writer.transform(new DOMSource(dictionary.document), new StreamResult(text));
            return text + "\n";
        } catch (IOException
                | ParserConfigurationException
                | SAXException
                | XPathExpressionException
                | TransformerException e) {
            throw new IllegalStateException("the dictionary of QuickFIX/J cannot be read", e);
        }
    }

    /** What incoming messages are parsed and checked with. */
    public static DataDictionary load() {
        try {
            return new IndexedDictionary(new ByteArrayInputStream(xml().getBytes(StandardCharsets.UTF_8)));
        } catch (ConfigError e) {
            throw new IllegalStateException(e);
        }
    }

    private void extend() throws XPathExpressionException {
        define(
                FixFields.CANCEL_ON_DISCONNECT,
                "CancelOnDisconnectType",
                INT,
                WireSchema.orderEntry()
                        .message("Establish")
                        .field("cancelOnDisconnect")
                        .names(),
                LOGON);
        define(FixFields.CANCEL_WINDOW, "CancelOnDisconnectWindow", INT, List.of(), LOGON);
        define(FixFields.EXTRA_TAGS, "ExtraTags", BOOLEAN, List.of(), LOGON);
        define(FixFields.MIN_PRICE_INCREMENT, "MinPriceIncrement", "FLOAT", List.of(), SECURITY);
        define(FixFields.MAX_TRADE_VOL, "MaxTradeVol", QTY, List.of(), SECURITY);
        allow("Account", "message[@name='OrderMassCancelRequest']");
        for (FixFields.PlainField field : FixFields.PLAIN) {
            if (field.isExtra()) {
                String name = field.definition().name();
                name = name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
                String type = switch (field.definition().kind()) {
                    case PRICE -> "PRICE";
                    case QUANTITY -> QTY;
                    case TIME -> "UTCTIMESTAMP";
                    default -> field.definition().isOrderId() ? "STRING" : INT;
                };
                define(field.tag(), name, type, field.definition().wire().names(), REPORT);
                if (field.isStated()) {
                    allowInOrders(name);
                }
            }
        }
        allow("ContingencyType", LIST);
        define(FixFields.TRIGGER_ON_MARK, "TriggerOnMark", BOOLEAN, List.of(), REPORT);
        allowInOrders("TriggerOnMark");
        define(FixFields.BUST_LOWERS_CUM_QTY, "BustLowersCumQty", BOOLEAN, List.of(), LOGON);
        addMakerTags();
        addMmpMessages();
    }

    private void addMakerTags() throws XPathExpressionException {
        define(FixFields.MARKET_MAKER_TAGS, "MarketMakerTags", BOOLEAN, List.of(), LOGON);
        define(FixFields.MMP, "Mmp", BOOLEAN, List.of(), REPORT, QUOTE);
        allowInOrders("Mmp");
        define(FixFields.KEEP_ON_DISCONNECT, "KeepOnDisconnect", BOOLEAN, List.of(), REPORT, QUOTE);
        allowInOrders("KeepOnDisconnect");
        allow("MDEntryID", REPORT);
        define(FixFields.NO_QUOTE_SIDES, "NoQuoteSides", "NUMINGROUP", List.of());
        addMember(QUOTE_ACK, "group", "NoQuoteSides", false);
        for (String name : List.of("OrderID", "Symbol", "Side", "MDEntryID")) {
            allow(name, QUOTE_ACK + "/group[@name='NoQuoteSides']");
        }
    }

    private void addMmpMessages() throws XPathExpressionException {
        String limits = addMessage(MmpMessages.LIMITS, "MmpRequest", MMP_ID);
        String grouping = addMessage(MmpMessages.GROUPING, "MmpGroupRequest", MMP_ID, "Symbol");
        String reset = addMessage(MmpMessages.RESET, "MmpResetRequest", MMP_ID);
        String result = addMessage(MmpMessages.RESULT, "MmpResult", MMP_ID, "RefMsgType", "TransactTime");
        String trigger = addMessage(MmpMessages.TRIGGER, "MmpTrigger", "TransactTime");
        allow("Account", limits, grouping, reset, result, trigger);
        allow("Symbol", limits, reset, trigger);
        allow("TransactTime", limits, grouping, reset);
        define(MmpMessages.REQUEST_ID, MMP_ID, "STRING", List.of());
        define(MmpMessages.GROUP, "MmpGroup", "STRING", List.of(), limits, grouping, reset, trigger);
        define(MmpMessages.QUANTITY_LIMIT, "MmpQuantityLimit", QTY, List.of(), limits);
        define(MmpMessages.NET_LIMIT, "MmpNetLimit", QTY, List.of(), limits);
        define(MmpMessages.WINDOW, "MmpWindowMs", INT, List.of(), limits);
        define(MmpMessages.FREEZE, "MmpFreezeMs", INT, List.of(), limits);
        define(MmpMessages.BOUGHT, "MmpBoughtQty", QTY, List.of(), trigger);
        define(MmpMessages.SOLD, "MmpSoldQty", QTY, List.of(), trigger);
        define(MmpMessages.FROZEN_UNTIL, "MmpFrozenUntil", "UTCTIMESTAMP", List.of(), trigger);
        List<String> reached =
                WireSchema.orderEntry().message("MmpReport").field("mmpLimit").names();
        define(MmpMessages.LIMIT_REACHED, "MmpLimitReached", INT, reached, trigger);
    }

    /** Returns its place. */
    private String addMessage(String type, String name, String... required) throws XPathExpressionException {
        Element message = append(find("messages"), "message");
        message.setAttribute(NAME, name);
        message.setAttribute("msgtype", type);
        message.setAttribute("msgcat", "app");
        addValue(
                find("fields/field[@name='MsgType']"),
                type,
                WireSchema.snake(name.replace("Mmp", "mmp")).toUpperCase(Locale.ROOT));
        String place = "message[@name='" + name + "']";
        for (String field : required) {
            addMember(place, "field", field, true);
        }
        return place;
    }

    private void allowInOrders(String name) throws XPathExpressionException {
        allow(name, "message[@name='NewOrderSingle']");
        allow(name, "message[@name='OrderCancelReplaceRequest']");
        allow(name, LIST + "/group");
    }

    private void define(int tag, String name, String type, List<String> values, String... places)
            throws XPathExpressionException {
        Element field = append(find("fields"), "field");
        field.setAttribute("number", Integer.toString(tag));
        field.setAttribute(NAME, name);
        field.setAttribute("type", type);
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) != null) {
                addValue(field, Integer.toString(i), values.get(i));
            }
        }
        allow(name, places);
    }

    private void addValue(Element field, String code, String description) {
        Element value = append(field, "value");
        value.setAttribute("enum", code);
        value.setAttribute("description", description);
    }

    private void allow(String name, String... places) throws XPathExpressionException {
        for (String place : places) {
            addMember(place, "field", name, false);
        }
    }

    private void addMember(String place, String kind, String name, boolean isRequired) throws XPathExpressionException {
        Element member = append(find("messages/" + place), kind);
        member.setAttribute(NAME, name);
        member.setAttribute("required", isRequired ? "Y" : "N");
    }

    /** Each search indexes the whole document again, so its result is kept. */
    private Element find(String path) throws XPathExpressionException {
        if (!found.containsKey(path)) {
            found.put(path, (Element) XPathFactory.newDefaultInstance()
                    .newXPath()
                    .evaluate("/fix/" + path, document, XPathConstants.NODE));
        }
        return found.get(path);
    }

    private Element append(Element parent, String kind) {
        Element child = (Element) parent.appendChild(document.createElement(kind));
        parent.appendChild(document.createTextNode("\n"));
        return child;
    }
}
