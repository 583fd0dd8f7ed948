<!-- The members find each other from a list, and detect failures within two seconds. -->
<config xmlns="urn:org:jgroups">
  <TCP bind_addr="${host}" bind_port="7800" port_range="0" diag.enabled="false"/>
  <TCPPING initial_hosts="${members}" port_range="0"/>
  <MERGE3 min_interval="500" max_interval="1500"/>
  <FD_ALL3 timeout="1500" interval="300"/>
  <VERIFY_SUSPECT2 timeout="300"/>
  <pbcast.NAKACK2 use_mcast_xmit="false"/>
  <UNICAST3/>
  <pbcast.STABLE/>
  <pbcast.GMS join_timeout="500"/>
  <FRAG4/>
</config>
