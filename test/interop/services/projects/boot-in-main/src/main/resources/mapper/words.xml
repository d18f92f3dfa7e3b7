<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "http://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="com.shop.mapper.WordMapper">
  <insert id="insert">INSERT INTO word (text, total) VALUES (#{text}, #{total})</insert>
  <select id="list" resultType="Row">SELECT text FROM word</select>
</mapper>
