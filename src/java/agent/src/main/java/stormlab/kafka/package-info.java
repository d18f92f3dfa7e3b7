/** A plugin for the Kafka broker that storm-lab starts. It needs Kafka's jars instead of Storm's. */
package stormlab.kafka;
