// Prints the server at which a Sentinel pool of Jedis can write, whenever that changes.
import java.util.LinkedHashSet;

import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisSentinelPool;
import redis.clients.jedis.exceptions.JedisException;

public class MovingJedis {
  public static void main(String[] ports) throws InterruptedException {
    var sentinels = new LinkedHashSet<String>();
    for (String port : ports) sentinels.add("127.0.0.1:" + port);
    var pool = new JedisSentinelPool("mymaster", sentinels);
    for (String last = ""; ; Thread.sleep(100)) {
      try (Jedis client = pool.getResource()) {
        client.set("k", "v");
        String id = client.info("server").split("run_id:")[1].substring(0, 40);
        if (!id.equals(last)) System.out.println("Jedis is at " + id);
        last = id;
      } catch (JedisException error) {
        System.out.println(error.getMessage());
      }
    }
  }
}
