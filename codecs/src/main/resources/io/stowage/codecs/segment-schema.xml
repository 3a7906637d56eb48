<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The messages between an extent manager and its storage daemons. The server never sees them. Their fields are those of
  the SDK's SegmentRequest and SegmentReply, which describe them.

  Fields are only ever appended at the end of a block. Byte order is little endian.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="io.stowage.codecs.segment" id="5711" version="0"
                   semanticVersion="0.9.0" description="Requests to storage daemons" byteOrder="littleEndian">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="bytes">
      <type name="length" primitiveType="uint32" maxValue="1073741824"/>
      <type name="varData" primitiveType="uint8" length="0"/>
    </composite>
    <enum name="WireOperation" encodingType="uint8">
      <validValue name="READ">0</validValue>
      <validValue name="WRITE">1</validValue>
      <validValue name="CREATE">2</validValue>
      <validValue name="LIST">3</validValue>
      <validValue name="DELETE">4</validValue>
      <validValue name="FENCE">5</validValue>
      <validValue name="VERIFY">6</validValue>
      <validValue name="DISCARD">7</validValue>
      <validValue name="MARK_DAMAGED">8</validValue>
      <validValue name="MAKE_THIN">9</validValue>
      <validValue name="WRITE_RANGES">10</validValue>
      <validValue name="COPY">11</validValue>
    </enum>
    <enum name="WireTier" encodingType="uint8">
      <validValue name="CAPACITY">0</validValue>
      <validValue name="PERFORMANCE">1</validValue>
    </enum>
    <enum name="WireStatus" encodingType="uint8">
      <validValue name="OK">0</validValue>
      <validValue name="OTHER_GENERATION">1</validValue>
      <validValue name="FENCED">2</validValue>
      <validValue name="DAMAGED">3</validValue>
      <validValue name="UNVERIFIED">4</validValue>
    </enum>
  </types>

  <sbe:message name="Request" id="1">
    <field name="extent" id="1" type="int64"/>
    <field name="epoch" id="2" type="int64"/>
    <field name="sequence" id="3" type="int64"/>
    <field name="expectedGeneration" id="4" type="int64"/>
    <field name="generation" id="5" type="int64"/>
    <field name="rangeOffset" id="6" type="int64"/>
    <field name="rangeLength" id="7" type="int64"/>
    <field name="manager" id="8" type="int32"/>
    <field name="chunk" id="9" type="int32"/>
    <field name="operation" id="10" type="WireOperation"/>
    <field name="tier" id="11" type="WireTier"/>
    <data name="data" id="12" type="bytes"/>
  </sbe:message>

  <sbe:message name="Reply" id="2">
    <field name="epoch" id="1" type="int64"/>
    <field name="generation" id="2" type="int64"/>
    <field name="fullLength" id="3" type="int32" description="The length of the data with its holes"/>
    <field name="status" id="4" type="WireStatus"/>
    <data name="segments" id="5" type="bytes" description="For each: extent (int64), generation (int64), chunk (int32). A group could hold too few"/>
    <data name="holes" id="9" type="bytes" description="A bit for each whole block of 4 KiB, from the lowest bit on; set if the block is zeros"/>
    <data name="data" id="10" type="bytes" description="The data without those blocks"/>
  </sbe:message>

  <sbe:message name="Failure" id="3" description="The daemon has not carried out the request, or does not know whether it has">
    <data name="text" id="1" type="bytes" description="The cause, in UTF-8"/>
  </sbe:message>
</sbe:messageSchema>
