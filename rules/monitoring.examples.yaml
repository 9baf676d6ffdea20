- rule: prometheus-reads-metrics
  fires: { monitoring: prometheus }
  does-not-fire: { monitoring: none }
